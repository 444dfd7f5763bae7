// The queue option retryBackoff, as inputs and in words.
import { number } from './format.js'

const PARTS = [['initialMs', 'First wait, in milliseconds', 1000], ['factor', 'Each further wait is longer by the factor', 2],
  ['maxMs', 'Longest wait, in milliseconds', 3_600_000], ['jitter', 'Chance adds up to this part, from 0 to 1', 0.1]]

export const backoffFields = (label, backoff) => [{ name: 'retryBackoff', label, type: 'checkbox', value: Boolean(backoff) },
  ...PARTS.map(([name, text, initial]) => ({ name, label: text, type: 'number', min: 0, step: 'any', required: true,
    value: backoff?.[name] ?? initial, when: values => values.retryBackoff }))]

export const backoffOf = values => values.retryBackoff ? Object.fromEntries(PARTS.map(([name]) => [name, Number(values[name])])) : null

export const backoffText = backoff => !backoff ? 'no'
  : `${number(backoff.initialMs)} ms, then × ${backoff.factor}, up to ${number(backoff.maxMs)} ms`
