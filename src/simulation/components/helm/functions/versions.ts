import compare from 'semver/functions/compare.js';
import parse from 'semver/functions/parse.js';
import satisfies from 'semver/functions/satisfies.js';
import validRange from 'semver/ranges/valid.js';
import { textOf } from '../../../apimachinery/go-template/format.ts';
import { fn, type Functions, refuse, withMethods } from '../../../apimachinery/go-template/values.ts';

/** Helm also accepts versions such as `v1.2`. */
export const parseVersion = (text: string): ReturnType<typeof parse> =>
  parse(
    text.replace(/^v?(\d+)(\.\d+)?(?=$|[-+])/, (_, major: string, minor: string = '.0') => `${major}${minor}.0`),
    { loose: true },
  );

const versionOf = (text: string) => parseVersion(text) ?? refuse('invalid semantic version');

/**
 * Whether a version meets a constraint, or undefined if either is invalid. Helm's constraints are npm's ranges with
 * commas and `!=`, and one that names any prerelease accepts all of them. Source: github.com/Masterminds/semver.
 */
export function meets(text: string, constraint: string): boolean | undefined {
  const version = parseVersion(text);
  const groups = constraint
    .split('||')
    .map((group) => group.replace(/(\S{1,99}) - /g, '>=$1 <=').match(/(?:[<>=!~^]{1,2} {0,9})?[^\s,]+/g) ?? []);
  const rangeOf = (term: string): string =>
    term
      .trim()
      .replace(/^!=/, '')
      .replace(/^=([<>])/, '$1=')
      .replace(/^(\D*\d+(?:\.\d+)?)-.*/, '$1');
  if (
    !version ||
    groups.some((terms) => terms.length === 0 || terms.some((term) => validRange(rangeOf(term)) === null))
  )
    return undefined;
  return groups.some(
    (terms) =>
      (version.prerelease.length === 0 || terms.some((term) => term.includes('-'))) &&
      terms.every((term) => satisfies(version, rangeOf(term), { includePrerelease: true }) !== term.startsWith('!=')),
  );
}

export const versionFunctions: Functions = {
  semverCompare: fn(
    'ss',
    (constraint, text) => meets(versionOf(text).raw, constraint) ?? refuse(`improper constraint: ${constraint}`),
  ),
  semver: fn('s', (text) => {
    const { major, minor, patch, prerelease, build, version } = versionOf(text);
    const [Prerelease, Metadata] = [prerelease.join('.'), build.join('.')];
    return withMethods(
      { Major: BigInt(major), Minor: BigInt(minor), Patch: BigInt(patch), Prerelease, Metadata, Original: text },
      {
        String: fn('', () => version + (Metadata && `+${Metadata}`)),
        Compare: fn('d', (other) => BigInt(compare(version, versionOf(textOf(other)))), { call: 20 }),
      },
    );
  }),
};
