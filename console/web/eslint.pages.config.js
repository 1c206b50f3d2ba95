import js from '@eslint/js';

// tsc reports undefined names, and knows those of the browser.
export default [js.configs.recommended, {languageOptions: {sourceType: 'script'}, rules: {'no-undef': 'off'}}];
