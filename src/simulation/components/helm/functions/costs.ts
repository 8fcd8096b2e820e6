import type { Cost } from '../../../apimachinery/go-template/budget.ts';

/** The functions that do more than copy or compare their arguments. Prices follow their slowest input. */
export const functionCosts: Readonly<Record<string, Partial<Cost>>> = {
  'toYaml toYamlPretty': { call: 10, item: 6, character: 1 / 2 },
  'toJson toPrettyJson toRawJson uniq sortAlpha': { item: 5, character: 1 / 2 },
  'fromYaml fromYamlArray fromJson fromJsonArray mustFromJson': { call: 50, character: 1 / 4 },
  'sha1sum sha256sum sha512sum adler32sum': { call: 30, character: 1 / 4 },
  'upper lower trimAll nospace base dir clean wrap initials regexQuoteMeta quote': { character: 1 / 2 },
  'title untitle swapcase snakecase kebabcase camelcase': { character: 1 },
  b64dec: { character: 2 },
  'addf subf mulf divf minf maxf split splitn urlParse': { call: 10 },
  'shuffle genPrivateKey genCA genCAWithKey genSelfSignedCert genSignedCert uuidv4': { call: 150, character: 8 },
  'now date dateInZone htmlDate dateModify date_modify toDate semver': { call: 60, character: 2 },
  semverCompare: { call: 100, character: 10 },
  deepCopy: { item: 2 },
  'chunk compact': { item: 12 },
};
