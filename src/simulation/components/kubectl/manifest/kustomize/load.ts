import { tryYaml, readYaml } from '../../../../../yaml/index.ts';
import { decodeConfig } from '../../../../apimachinery/decode-config.ts';
import { kubeglassNote } from '../../../../contracts/support.ts';
import { fail } from '../../errors.ts';
import { type Decoded, decodeManifest } from '../decode.ts';
import { deprecated, type Kustomization, type Workspace } from './plan.ts';
import { kustomizationFields, kustomizationTypes } from './support.ts';

export const kustomizationNames = ['kustomization.yaml', 'kustomization.yml', 'Kustomization'];

const REMOTE = /^(?:(?:https?|ssh|git):\/\/|git::|git@|github\.com[/:])/;

export const absolute = ({ context }: Workspace, path: string): string => context.absolutePath?.(path) ?? path;

export const notFound = (path: string, whole = path): string =>
  `evalsymlink failure on '${path}' : lstat ${whole}: no such file or directory`;

/** Fails if a path names a Git repository or a URL. */
export function refuseRemote(path: string): void {
  if (!REMOTE.test(path)) return;
  const note = kubeglassNote(
    "remote kustomizations and resources aren't simulated, so apply the project's manifest with `kubectl apply -f URL`, or save it with `curl -LO URL` and list the file in `resources`.",
  );
  fail(`cannot fetch '${path}'\n${note}`);
}

/** Reads a file that a kustomization names. Returns undefined if it's missing, and fails if it's outside the folder. */
export function readBelow(session: Workspace, folder: string, path: string): string | undefined {
  const text = session.context.readFile?.(`${folder}/${path}`);
  if (text === undefined || session.allowsAnyFile || session.leniency?.skipsKustomizeFields) return text;
  const [root, file] = [absolute(session, folder), absolute(session, `${folder}/${path}`)];
  if (!file.startsWith(root.replace(/\/?$/, '/'))) fail(`security; file '${file}' is not in or below '${root}'`);
  return text;
}

/** Unlike `kubectl apply -f`, Kustomize also reads a file that starts with `{` as YAML. */
export function documentsOf(text: string): Decoded[] {
  const documents = [...decodeManifest(text)];
  return text.trimStart().startsWith('{') && documents.some((one) => 'error' in one)
    ? [...decodeManifest(`---\n${text}`)]
    : documents;
}

/** Reads and checks a folder's kustomization, and prints its warnings and notes. */
export function loadKustomization(session: Workspace, folder: string): Kustomization {
  const { context } = session;
  const whole = absolute(session, folder);
  if (context.listFiles && context.listFiles(folder) === undefined)
    fail(`must build at directory: not a valid directory: ${notFound(folder, whole)}`);
  const name = kustomizationNames.find((one) => context.readFile?.(`${folder}/${one}`) !== undefined);
  if (name === undefined)
    fail(`unable to find one of 'kustomization.yaml', 'kustomization.yml' or 'Kustomization' in directory '${whole}'`);
  const text = context.readFile!(`${folder}/${name}`)!;
  const plan = session.leniency?.skipsKustomizeFields
    ? withoutLaterFields((readYaml(text) ?? {}) as Kustomization)
    : checked(session, `${folder}/${name}`, text);
  for (const [old, now] of deprecated) {
    if (plan[old] !== undefined)
      session.err(
        `# Warning: '${old}' is deprecated. Please use '${now}' instead. Run 'kustomize edit fix' to update your Kustomization automatically.\n`,
      );
  }
  return plan;
}

const withoutLaterFields = ({
  replacements: _a,
  imageTags: _b,
  sortOptions: _c,
  ...plan
}: Kustomization): Kustomization => plan;

/** Decodes YAML strictly into one of Kustomize's types. `prefix` starts each error. */
export function decodeStrictly(type: string, text: string, prefix: string): ReturnType<typeof decodeConfig> {
  const read = tryYaml(text);
  if (!('value' in read)) fail(`${prefix}${read.error.message}`);
  const isList = type === 'ReplacementField' && Array.isArray(read.value);
  const decoded = decodeConfig(kustomizationTypes, isList ? `[]${type}` : type, read.value ?? {}, true);
  if (decoded.error !== undefined) fail(`${prefix}${decoded.error}`);
  if (decoded.unknown.length > 0) fail(`${prefix}json: unknown field "${decoded.unknown[0].split('.').at(-1)}"`);
  return decoded;
}

function checked(session: Workspace, file: string, text: string): Kustomization {
  const { value, fields } = decodeStrictly('Kustomization', text, 'invalid Kustomization: ');
  const plan = value as Kustomization;
  if (Object.keys(plan).every((key) => key === 'apiVersion' || key === 'kind')) fail('kustomization.yaml is empty');
  checkType(plan, absolute(session, `${file}/..`));
  if (plan.sortOptions && !['fifo', 'legacy'].includes(plan.sortOptions.order ?? ''))
    fail("the field 'sortOptions.order' must be one of [fifo, legacy]");
  for (const { name, path } of fields) {
    const { status, note } = kustomizationFields.check(name, `${path} in a kustomization`);
    if (note === undefined) continue;
    if (session.onIgnored) session.onIgnored(file, path);
    else if (status === 'unsupported') fail(`cannot build '${absolute(session, file)}'\n${note}`);
    else session.context.onNote?.(note);
  }
  return plan;
}

function checkType({ apiVersion, kind = 'Kustomization' }: Kustomization, folder: string): void {
  const wanted = `kustomize.config.k8s.io/${kind === 'Component' ? 'v1alpha1' : 'v1beta1'}`;
  const problems = [
    ...(kind === 'Kustomization' || kind === 'Component' ? [] : ['kind should be Kustomization or Component']),
    ...(!apiVersion || apiVersion === wanted ? [] : [`apiVersion for ${kind} should be ${wanted}`]),
  ];
  if (problems.length > 0) fail(`Failed to read kustomization file under ${folder}:\n${problems.join('\n')}`);
}
