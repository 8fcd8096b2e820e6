import { getOrInsert } from '../../../protocol/collections.ts';
import type { InspectionOf } from '../../../protocol/insides/index.ts';
import type { ImageRegistryInspection } from '../../../protocol/insides/registry.ts';
import type { ImageManifest, RegistryCall, RegistryError } from '../../contracts/registry.ts';
import { type Actor, type Machine, type Process, type Program, RandomStream } from '../../engine/index.ts';
import { catalogue, type CatalogueEntry, unknownEntry } from './catalogue.ts';
import { noRegistryAt } from './hosts.ts';
import { isOfficial } from './official.ts';
import { parseReference, type Reference } from './reference.ts';
import { hasOfficialTag } from './tags.ts';

export interface ImageRegistryOptions {
  /**
   * Whether the user has built images under a repository's name on their machine. The repository is then theirs and
   * holds only what they pushed.
   */
  readonly isOwn?: (repository: string) => boolean;
  /** Returns more fields for the registry's inspection. */
  readonly inspectMore?: () => Partial<InspectionOf<'registry'>>;
}

/** Simulates all image registries in one process: Docker Hub, registry.k8s.io and the others in the catalog. */
export function imageRegistryProgram(options: ImageRegistryOptions): Program {
  return function* (self: Actor): Process<void> {
    const registry = new ImageRegistry(pushedTo(self.machine), options, self.engine.leniency.servesUnlistedImages);
    self.inspect = (): InspectionOf<'registry'> => ({ ...registry.inspect(), ...options.inspectMore?.() });
    self.serve('registry', function* (body) {
      self.touch();
      return registry.answer(body as RegistryCall);
    });
  };
}

/** The user's own account, which holds only what was pushed. Other unlisted names are assumed to exist. */
const OWN = 'you/';

/** Docker Hub's error for an unknown repository. It doesn't reveal whether a private one exists. */
const DENIED =
  'pull access denied, repository does not exist or may require authorization: server message: insufficient_scope: authorization failed';

function hasTag({ tags }: CatalogueEntry, { host, repository, tag }: Reference): boolean {
  if (tag.endsWith('does-not-exist')) return false;
  if (tag.startsWith('sha256:')) return true;
  if (tags) return tags.test(tag);
  return host === 'docker.io' && repository.startsWith('library/')
    ? hasOfficialTag(repository.slice(8), tag)
    : /^\w[\w.-]*$/.test(tag);
}

const hasUsualTag = (entry: CatalogueEntry, { repository, tag }: Reference): boolean =>
  !tag.endsWith('does-not-exist') &&
  (entry === unknownEntry || hasOfficialTag(repository.replace('library/', ''), tag));

/** Pushed images are stored on disk, so they outlive the process. */
function pushedTo({ disk }: Machine): Map<string, ImageManifest> {
  return getOrInsert(disk, 'pushed-images', () => new Map<string, ImageManifest>()) as Map<string, ImageManifest>;
}

class ImageRegistry {
  private readonly manifests = new Map<string, ImageManifest | RegistryError>();
  private readonly sizes = new Map<string, number>();
  private readonly recent: string[] = [];
  private manifestCount = 0;
  private blobCount = 0;

  private readonly pushed: Map<string, ImageManifest>;

  private readonly isOwn: (repository: string) => boolean;
  private readonly servesUnlistedImages: boolean;

  constructor(
    pushed: Map<string, ImageManifest>,
    { isOwn = () => false }: ImageRegistryOptions,
    servesUnlistedImages = false,
  ) {
    this.isOwn = servesUnlistedImages ? () => false : isOwn;
    this.servesUnlistedImages = servesUnlistedImages;
    this.pushed = pushed;
  }

  answer(call: RegistryCall): unknown {
    if (call.method === 'has-blob') return this.refusal(call.image) ?? this.sizes.has(call.digest);
    if (call.method === 'push-blob') return void this.sizes.set(call.digest, call.sizeBytes);
    if (call.method === 'push-manifest') return this.keep(call.image, call.manifest);
    if (call.method === 'blob') {
      this.blobCount++;
      return { digest: call.digest, sizeBytes: this.sizes.get(call.digest) ?? 0 };
    }
    this.manifestCount++;
    this.recent.push(call.image);
    if (this.recent.length > 20) this.recent.shift();
    return this.manifest(call.image);
  }

  inspect(): ImageRegistryInspection {
    const pushed = this.pushed.size > 0 && { pushed: [...this.pushed.keys()] };
    return { manifests: this.manifestCount, blobs: this.blobCount, recent: [...this.recent], ...pushed };
  }

  private keep(image: string, manifest: ImageManifest): RegistryError | null {
    const refusal = this.refusal(image);
    if (!refusal) this.pushed.set(image, manifest);
    return refusal ?? null;
  }

  /** Returns the error for a push to an unreachable registry or to a repository that others publish. */
  private refusal(image: string): RegistryError | undefined {
    const reference = parseReference(image);
    const nowhere = noRegistryAt(reference.host);
    if (nowhere)
      return {
        error: `failed to do request: ${nowhere.problem ?? 'unexpected status: 404 Not Found'}`,
        notFound: false,
      };
    const isTaken =
      reference.repository.startsWith('library/') ||
      this.entryOf(reference) !== unknownEntry ||
      reference.host.endsWith('k8s.io');
    return isTaken ? { error: 'denied: requested access to the resource is denied', notFound: false } : undefined;
  }

  private manifest(image: string): ImageManifest | RegistryError {
    const pushed = this.pushed.get(image);
    if (pushed) return pushed;
    const { host, repository } = parseReference(image);
    if (repository.startsWith(OWN) || this.isOwn(`${host}/${repository}`)) return { error: DENIED, notFound: false };
    return getOrInsert(this.manifests, image, () => this.find(image));
  }

  private find(image: string): ImageManifest | RegistryError {
    const reference = parseReference(image);
    const { host, repository, tag } = reference;
    const nowhere = noRegistryAt(host);
    if (nowhere?.problem !== undefined) {
      const scheme = /^(localhost|127\.)/.test(host) ? 'http' : 'https';
      const url = `${scheme}://${host}/v2/${repository}/manifests/${tag}`;
      return { error: `failed to do request: Head "${url}": ${nowhere.problem}`, notFound: false };
    }
    const entry = this.entryOf(reference);
    const official = host === 'docker.io' && repository.startsWith('library/') ? repository.slice(8) : undefined;
    const isServed = this.servesUnlistedImages && hasUsualTag(entry, reference);
    if (!isServed && entry === unknownEntry && official !== undefined && !isOfficial(official))
      return { error: DENIED, notFound: false };
    return nowhere?.isEmpty || !(isServed || hasTag(entry, reference))
      ? { error: `${image}: not found`, notFound: true }
      : this.build(entry, image, tag, entry.user ?? userOf(`${host}/${repository}`));
  }

  private entryOf({ host, repository }: Reference): CatalogueEntry {
    const name =
      host === 'docker.io'
        ? repository.replace(/^library\//, '')
        : `${host === 'k8s.gcr.io' ? 'registry.k8s.io' : host}/${repository}`;
    return catalogue.find((entry) => entry.repository === name) ?? unknownEntry;
  }

  /** Builds a manifest from the family's shared base layer and two layers of the image's own. */
  private build(entry: CatalogueEntry, image: string, tag: string, user: string | undefined): ImageManifest {
    const own = entry.sizes.find(([pattern]) => pattern.test(tag))![1];
    const [base, baseBytes] = /alpine/.test(tag) ? (['alpine', 3_400_000] as const) : entry.base;
    const small = Math.floor(own / 5);
    const layers = [
      this.layer(`base/${base}`, baseBytes),
      this.layer(`${image}/1`, own - small),
      this.layer(`${image}/2`, small),
    ].filter((layer) => layer.sizeBytes > 0);
    return {
      digest: digestOf(image),
      sizeBytes: baseBytes + own,
      layers,
      ...(user === undefined ? entry === unknownEntry && { isUserGuessed: true } : { user }),
    };
  }

  private layer(name: string, sizeBytes: number): { digest: string; sizeBytes: number } {
    const digest = digestOf(name);
    this.sizes.set(digest, sizeBytes);
    return { digest, sizeBytes };
  }
}

/** Returns a deterministic string that looks like the sha256 digest of `content`. */
function digestOf(content: string): string {
  const stream = new RandomStream(`sha256/${content}`);
  let hex = '';
  for (let i = 0; i < 8; i++) hex += stream.uint32().toString(16).padStart(8, '0');
  return `sha256:${hex}`;
}

/** The default user of these repositories' images, as a UID or a name. */
const users: readonly (readonly [RegExp, string])[] = [
  [/^docker\.io\/bitnami(legacy|secure)?\//, '1001'],
  [/^docker\.io\/grafana\//, '472'],
  [/^docker\.io\/jenkins\/jenkins$/, 'jenkins'],
  [/^(docker\.io\/prom|quay\.io\/prometheus)\//, 'nobody'],
];

/** Undefined means root. */
const userOf = (repository: string): string | undefined => users.find(([pattern]) => pattern.test(repository))?.[1];
