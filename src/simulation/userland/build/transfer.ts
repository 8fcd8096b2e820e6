import type { ImageConfig, ImageManifest, RegistryCall, RegistryError } from '../../contracts/registry.ts';
import { type Actor, isNetworkFailure, type NetworkFailure, type Process } from '../../engine/index.ts';
import type { ImageStore } from './store.ts';

/** The bandwidth of the user's internet connection, in both directions. */
const BYTES_PER_SECOND = 12_000_000;

/** The user's machine and the registry that it connects to. */
export interface Line {
  readonly actor: Actor;
  readonly registry: () => Actor;
  readonly store: ImageStore;
}

function* ask<T>(
  { actor, registry }: Line,
  body: RegistryCall,
  method: string,
  image: string,
): Process<T | NetworkFailure> {
  return yield* actor.engine.network.call<T>(actor, registry(), 'registry', method, body, {
    about: `images/${image}`,
    timeoutUs: 60_000_000,
  });
}

const timeFor = (bytes: number): number => Math.floor((bytes * 1_000_000) / BYTES_PER_SECOND);

/** Returns an image's manifest from the local store or its registry, or an error message. */
export function* manifestOf(line: Line, image: string): Process<ImageManifest | string> {
  const local = line.store.images.get(image);
  if (local) return local;
  const found = yield* ask<ImageManifest | RegistryError>(
    line,
    { method: 'manifest', image },
    `GET manifest ${image}`,
    image,
  );
  if (isNetworkFailure(found)) return `failed to do request: ${found.reason}`;
  return 'error' in found ? found.error : found;
}

/** A built image's configuration, or one that makes a copy of a pulled image run as the original does. */
export const configOf = ({ config }: ImageManifest, name: string): ImageConfig =>
  config ?? { base: name, entrypoint: [], cmd: [], env: [], files: new Map<string, string>() };

/** Downloads the missing layers. Returns the number of bytes downloaded, or an error message. */
export function* fetchLayers(line: Line, image: string, { layers }: ImageManifest): Process<number | string> {
  let bytes = 0;
  for (const { digest, sizeBytes } of layers) {
    if (line.store.layers.has(digest)) continue;
    const reply = yield* ask<unknown>(line, { method: 'blob', digest }, `GET blob ${digest.slice(7, 19)}`, image);
    if (isNetworkFailure(reply)) return `failed to copy: ${reply.reason}`;
    yield timeFor(sizeBytes);
    line.store.layers.add(digest);
    bytes += sizeBytes;
  }
  return bytes;
}

/** Pushes an image, skipping layers that the registry already has. */
export function* push(
  line: Line,
  image: string,
  manifest: ImageManifest,
  tell: (text: string) => void,
): Process<string | undefined> {
  for (const layer of manifest.layers.toReversed()) {
    const known = yield* ask<boolean | RegistryError>(
      line,
      { method: 'has-blob', digest: layer.digest, image },
      `HEAD blob ${layer.digest.slice(7, 19)}`,
      image,
    );
    if (isNetworkFailure(known)) return `failed to do request: ${known.reason}`;
    if (typeof known === 'object') return known.error;
    if (!known) {
      yield timeFor(layer.sizeBytes);
      yield* ask<unknown>(line, { method: 'push-blob', ...layer }, `PUT blob ${layer.digest.slice(7, 19)}`, image);
    }
    tell(`${layer.digest.slice(7, 19)}: ${known ? 'Layer already exists' : 'Pushed'}\n`);
  }
  const reply = yield* ask<RegistryError | null>(
    line,
    { method: 'push-manifest', image, manifest },
    `PUT manifest ${image}`,
    image,
  );
  return isNetworkFailure(reply) ? `failed to do request: ${reply.reason}` : reply?.error;
}
