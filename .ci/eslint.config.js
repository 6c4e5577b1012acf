import js from "@eslint/js";

export default [
  js.configs.recommended,
  {
    // The scripts of the HTML report share one scope, so TypeScript checks their names.
    files: ["src/Spof.Reporting/Html/Page/*.js"],
    languageOptions: { sourceType: "script" },
    rules: { "no-undef": "off", "no-unused-vars": ["error", { vars: "local" }] },
  },
];
