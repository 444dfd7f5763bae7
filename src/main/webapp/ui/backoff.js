// The queue option retryBackoff, as inputs and in words.
import { durationField, durationOf, durationText } from './durations.js'

const MS = 'milliseconds'
const PARTS = [['initialMs', 'Initial delay', 1000], ['factor', 'Multiplier for each further delay', 2],
  ['maxMs', 'Maximum delay', 3_600_000], ['jitter', 'Jitter, from 0 to 1', 0.1]]

export const backoffFields = (label, backoff) => [{ name: 'retryBackoff', label, type: 'checkbox', value: Boolean(backoff) },
  ...PARTS.map(([name, text, initial]) => ({ name, label: text, type: 'number', min: 0, step: 'any', required: true,
    value: backoff?.[name] ?? initial, when: values => values.retryBackoff }))
    .map(field => field.name.endsWith('Ms') ? durationField(field, MS) : field)]

export const backoffOf = values => !values.retryBackoff ? null
  : Object.fromEntries(PARTS.map(([name]) => [name, name.endsWith('Ms') ? durationOf(values, name, MS) : Number(values[name])]))

export const backoffText = backoff => !backoff ? 'no'
  : `${durationText(backoff.initialMs, MS)}, then × ${backoff.factor}, up to ${durationText(backoff.maxMs, MS)}`
