import { read, sourceFiles } from './sources.ts';

/** A feature's `architecture.json`. */
interface FeatureRules {
  /** The features that it may import. Removing one of them means removing this one too. */
  readonly dependsOn: readonly string[];
  /** The files that other features may import, from its folder. If absent, they may import any. */
  readonly exports?: readonly string[];
  /** Replaces the import table's row for its `logic`, which then may use no other package than `kubernetes-types`. */
  readonly logicMayImport?: readonly string[];
  /** For each rule in saved-work.test.ts, the files that are exempt from it, and why. */
  readonly mayUse?: Readonly<Record<string, Readonly<Record<string, string>>>>;
}

export const featureRules: ReadonlyMap<string, FeatureRules> = new Map(
  sourceFiles()
    .flatMap((file) => /^features\/(\w+)\/feature\.ts$/.exec(file)?.[1] ?? [])
    .map((name) => [name, JSON.parse(read(`features/${name}/architecture.json`)) as FeatureRules]),
);

/** The feature that a file belongs to. The path is from src/. */
export const featureOf = (file: string): string | undefined => /^features\/(\w+)\//.exec(file)?.[1];

export const dependenciesOf = (feature: string): readonly string[] => featureRules.get(feature)?.dependsOn ?? [];
