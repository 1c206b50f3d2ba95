import js from '@eslint/js';
import {createNodeResolver, importX} from 'eslint-plugin-import-x';
import {defineConfig} from 'eslint/config';
import ts from 'typescript-eslint';

const MARKUP = '/^(innerHTML|outerHTML|insertAdjacentHTML|dangerouslySetInnerHTML)$/';
const message = 'Names, labels, logs and keys are text. Render them as children, never as markup.';
const extensions = ['.ts', '.tsx'];

export default defineConfig(js.configs.recommended, ts.configs.recommended, {
  languageOptions: {globals: {process: 'readonly', console: 'readonly', TextEncoder: 'readonly'}},
  rules: {
    'eqeqeq': 'error',
    'max-len': ['error', {code: 120, ignorePattern: '^import '}],
    'no-restricted-syntax': ['error',
      {selector: `JSXAttribute[name.name=${MARKUP}]`, message},
      {selector: `MemberExpression[property.name=${MARKUP}]`, message}],
    '@typescript-eslint/no-unused-vars': ['error', {argsIgnorePattern: '^_', ignoreRestSiblings: true}],
  },
}, {
  plugins: {'import-x': importX},
  // Without these settings, the rule silently skips TypeScript files.
  settings: {'import-x/extensions': extensions, 'import-x/resolver-next': [createNodeResolver({extensions})]},
  rules: {'import-x/no-cycle': ['error', {includeTypes: true, ignoreExternal: true}]},
}, {
  files: ['src/**'],
  rules: {'@typescript-eslint/explicit-function-return-type': ['error', {allowExpressions: true}]},
}, {
  files: ['src/views/yaml/ReplaceDialog.tsx'], // older than this rule
  rules: {'preserve-caught-error': 'off'},
});
