import { fn, type Functions, refuse } from '../../../apimachinery/go-template/values.ts';
import { splitNames } from '../../../contracts/support.ts';
import { collectionFunctions } from './collections.ts';
import { functionCosts } from './costs.ts';
import { dateFunctions } from './dates.ts';
import { encodingFunctions } from './encodings.ts';
import { numberFunctions } from './numbers.ts';
import { patternFunctions } from './patterns.ts';
import { randomFunctions } from './random.ts';
import { stringFunctions } from './strings.ts';
import { versionFunctions } from './versions.ts';

const WITH_MUST =
  splitNames(`append push prepend first last rest initial reverse compact uniq has without slice chunk merge
  mergeOverwrite deepCopy toJson toPrettyJson toRawJson toYaml toDate dateModify regexMatch regexFind regexFindAll
  regexReplaceAll regexReplaceAllLiteral regexSplit`);

/** A chart can mention these, and fails only if it calls one. */
const NOT_SIMULATED =
  splitNames(`abbrevboth ago b32dec b32enc bcrypt biggest buildCustomCert call date_in_zone decryptAES
  derivePassword durationRound encryptAES fromToml genSelfSignedCertWithKey genSignedCertWithKey htmlDateInZone htpasswd
  mustToToml osBase osClean osDir osExt osIsAbs toDecimal toToml trimall urlJoin wrapWith`);

/**
 * The functions of a chart that don't depend on the chart. Source: helm.sh/docs/chart_template_guide/function_list.
 * Differs: in a chart, `trunc` and `substr` count characters instead of bytes, and `toYamlPretty` doesn't indent lists.
 */
export function libraryFunctions(nowUs: number, draw: (bound: number) => number): Functions {
  const all = {
    ...stringFunctions,
    ...patternFunctions,
    ...collectionFunctions,
    ...numberFunctions,
    ...encodingFunctions,
    ...versionFunctions,
    ...dateFunctions(nowUs),
    ...randomFunctions(draw),
  };
  for (const [names, cost] of Object.entries(functionCosts))
    for (const name of splitNames(names)) all[name] = { ...all[name], cost: { ...all[name].cost, ...cost } };
  for (const name of WITH_MUST) all[`must${name[0].toUpperCase()}${name.slice(1)}`] = all[name];
  for (const name of NOT_SIMULATED)
    all[name] = fn('a*', () => refuse(`Kubeglass doesn't simulate the function "${name}"`));
  return { ...all, getHostByName: fn('s', () => '') };
}
