# yaml-language-server: $schema=https://github.com/SpofAnalyzers/SpofAnalyzers/raw/HEAD/schema/spof.schema.json
version: 1
