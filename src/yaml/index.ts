export { type DocumentText, readYaml, splitDocuments, tryYaml } from './documents.ts';
export { YamlError } from './error.ts';
export { lineStart, type Position, positionAt, positionOf, type Range, rangeOf, stepsOf } from './field-place.ts';
export type { YamlNode } from './nodes.ts';
export { parseYaml } from './parser.ts';
export { noBreakKeyIn, type PasteMistake, pasteMistakeAt } from './paste-mistakes.ts';
export { valueOf } from './values.ts';
export { toYaml } from './write.ts';
