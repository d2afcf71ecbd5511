import typescript from 'typescript-eslint';

// The rules that use types find a missing await, which would write a report after the commit.
export default typescript.config(typescript.configs.recommendedTypeChecked, {
  languageOptions: { parserOptions: { project: true } },
});
