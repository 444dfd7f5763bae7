import {readFileSync} from 'node:fs';
import js from '@eslint/js';
import globals from 'globals';

const exempt = readFileSync(new URL('exempt.properties', import.meta.url), 'utf8').match(/\S+\.m?js\b/g);

export default [
  {ignores: ['**/target/', '.lockstep-data/', ...exempt]},
  js.configs.recommended,
  {
    rules: {
      'eqeqeq': ['error', 'smart'],
      'no-eval': 'error',
      'no-implied-eval': 'error',
      'no-var': 'error',
      'prefer-const': 'error',
      'no-restricted-properties': ['error', ...['innerHTML', 'outerHTML', 'insertAdjacentHTML']
        .map(property => ({property, message: 'Draw with lit-html, which keeps text as text.'}))],
    },
  },
  {files: ['src/main/webapp/**/*.js'], languageOptions: {globals: globals.browser}},
  {ignores: ['src/main/webapp/**'], languageOptions: {globals: globals.node}},
];
