import manifest from '../../../package.json' with { type: 'json' };
import type { Engine } from './session-file.ts';

/** Written in by the bundler: see `defineBuild` in scripts/fresh-build.mjs. Unbundled code has none. */
declare const KUBEGLASS_BUILD: string | undefined;

/** Identifies this program in what it saves. A site can deploy many builds under one version. */
export const thisEngine: Engine = {
  name: 'kubeglass',
  version: manifest.version,
  ...(typeof KUBEGLASS_BUILD === 'string' && { build: KUBEGLASS_BUILD }),
};

type Maker = Pick<Engine, 'version' | 'build'>;

/** The version with its build, such as `0.5.0+1a2b3c4d`. */
export const fullVersion = (maker: Maker): string => [maker.version, maker.build].filter(Boolean).join('+');

/** The `fullVersion` of a file's maker, unless that is this program. An unknown build counts as the same. */
export function otherVersion(maker: Maker): string | undefined {
  const isOtherBuild = maker.build && thisEngine.build && maker.build !== thisEngine.build;
  return maker.version !== thisEngine.version || isOtherBuild ? fullVersion(maker) : undefined;
}
