import { editDistance } from '../../../../protocol/validation/nearest.ts';
import { isOfficial, officialImages } from '../../../../simulation/outside/registry/official.ts';
import { standInReason } from '../app/images.ts';

/** Products whose image has another name. */
const ALIASES: ReadonlyMap<string, string> = new Map([
  ['mongodb', 'mongo'],
  ['postgresql', 'postgres'],
  ['nodejs', 'node'],
  ['apache', 'httpd'],
  ['apache2', 'httpd'],
]);

/** Any other short name is one letter from ordinary words, as `storm` is from `store`. */
const COMMON = /^(nginx|redis|mysql|mongo|httpd|alpine|ubuntu|debian|python|golang|tomcat|centos|latest|stable)$/;
const MIN_LENGTH = 7;
const TAG_WORDS = ['latest', 'alpine', 'stable', 'slim', 'bookworm', 'bullseye', 'mainline', 'management'];

const lettersOf = (word: string): string => [...new Set(word)].sort().join('');

function isMisspelled(written: string, name: string): boolean {
  // `nginx2` is more likely an image that was built locally.
  if (Math.abs(written.length - name.length) > 2 || written.replace(/[-\d]+$/, '') === name) return false;
  const edits = editDistance(written, name);
  const isDistinctive = COMMON.test(name) || name.length >= MIN_LENGTH;
  return edits <= Number(isDistinctive) + Number(lettersOf(written) === lettersOf(name));
}

const OFFICIAL_FORM = /^((?:docker\.io\/)?(?:library\/)?)([^/:@]+)(:[^/@]+)?(@.*)?$/;

/** Whether an image has no registry and no account, although Docker Hub has no official image with its name. */
export function isLocalImage(image: string): boolean {
  const name = OFFICIAL_FORM.exec(image)?.[2];
  return name !== undefined && !isOfficial(name) && standInReason(image) !== undefined;
}

/** The official image that an image's name or tag is a misspelling of. */
export function imageMeantBy(image: string): string | undefined {
  const [, prefix, name, tag = ''] = OFFICIAL_FORM.exec(image) ?? [];
  if (name === undefined || !standInReason(image)) return undefined;
  if (isOfficial(name)) {
    const spelled = tag.replace(/[a-z]+/gi, (word) => TAG_WORDS.find((one) => isMisspelled(word, one)) ?? word);
    return spelled === tag ? undefined : `${prefix}${name}${spelled}`;
  }
  const meant = ALIASES.get(name) ?? officialImages().find((one) => isMisspelled(name, one));
  return meant && (imageMeantBy(`${prefix}${meant}${tag}`) ?? `${prefix}${meant}${tag}`);
}
