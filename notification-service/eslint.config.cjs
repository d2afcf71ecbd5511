// .ci/lint runs this, with the packages of tests/node-tools on the NODE_PATH.
const javascript = require('@eslint/js');
const globals = require('globals');

module.exports = [
  javascript.configs.recommended,
  {
    languageOptions: { globals: globals.browser },
    rules: { eqeqeq: 'error', 'prefer-const': 'error', 'no-unused-vars': ['error', { ignoreRestSiblings: true }] },
  },
];
