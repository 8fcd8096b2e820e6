import { memoized } from '../../../../../protocol/collections.ts';
import { type FieldError, invalid, path } from '../../../../apimachinery/field.ts';

export type Level = 'privileged' | 'baseline' | 'restricted';

/** A level at a Kubernetes minor version. Infinity means `latest`. */
export interface LevelVersion {
  readonly level: Level;
  readonly minor: number;
}

export interface Policy {
  readonly enforce: LevelVersion;
  readonly audit: LevelVersion;
  readonly warn: LevelVersion;
  readonly errors: readonly FieldError[];
}

type Labels = Readonly<Record<string, string>>;

const LEVELS: readonly Level[] = ['privileged', 'baseline', 'restricted'];
const PREFIX = 'pod-security.kubernetes.io/';
const NOTHING: LevelVersion = { level: 'privileged', minor: Infinity };
const PRIVILEGED: Policy = { enforce: NOTHING, audit: NOTHING, warn: NOTHING, errors: [] };

/** Below 0 when `a` is less strict than `b`. */
export const compareLevels = (a: Level, b: Level): number => LEVELS.indexOf(a) - LEVELS.indexOf(b);

export const sameLevel = (a: LevelVersion, b: LevelVersion): boolean => a.level === b.level && a.minor === b.minor;

/** `restricted:latest`, `baseline:v1.30` */
export const levelText = ({ level, minor }: LevelVersion): string =>
  `${level}:${minor === Infinity ? 'latest' : `v1.${minor}`}`;

/**
 * Parses the policy from a namespace's labels. A malformed level means `restricted` for enforce, and `privileged` for
 * warn and audit. Source: kubernetes v1.32 staging/src/k8s.io/pod-security-admission/api/helpers.go, PolicyToEvaluate.
 */
export const policyOf = (labels: Labels | undefined): Policy => (labels === undefined ? PRIVILEGED : read(labels));

/** Memoized because it's called for every pod and is the same for all pods in a namespace. */
const read = memoized((labels: Labels): Policy => {
  if (!Object.keys(labels).some((label) => label.startsWith(PREFIX))) return PRIVILEGED;
  const errors: FieldError[] = [];
  const level = (mode: string, fallback: Level): LevelVersion => ({
    level: levelOf(labels, mode, fallback, errors),
    minor: minorOf(labels, mode, errors),
  });
  const enforce = level('enforce', 'restricted');
  const audit = level('audit', 'privileged');
  const warn = level('warn', 'privileged');
  return { enforce, audit, warn: follow(labels, warn, enforce), errors };
});

/** If a namespace has an enforce level but no warn level, warnings use the enforce level. */
function follow(labels: Labels, warn: LevelVersion, enforce: LevelVersion): LevelVersion {
  const silent = labels[`${PREFIX}warn`] === undefined && labels[`${PREFIX}enforce`] !== undefined;
  if (!silent || compareLevels(enforce.level, warn.level) <= 0) return warn;
  return labels[`${PREFIX}warn-version`] === undefined ? enforce : { level: enforce.level, minor: warn.minor };
}

function levelOf(labels: Labels, mode: string, fallback: Level, errors: FieldError[]): Level {
  const text = labels[PREFIX + mode];
  if (text === undefined) return 'privileged';
  if (LEVELS.includes(text as Level)) return text as Level;
  errors.push(invalid(path('metadata', 'labels').key(PREFIX + mode), text, `must be one of ${LEVELS.join(', ')}`));
  return fallback;
}

function minorOf(labels: Labels, mode: string, errors: FieldError[]): number {
  const label = `${PREFIX}${mode}-version`;
  const text = labels[label];
  if (text === undefined || text === 'latest') return Infinity;
  const minor = /^v1\.([0-9]|[1-9][0-9]*)$/.exec(text)?.[1];
  if (minor !== undefined) return Number(minor);
  errors.push(invalid(path('metadata', 'labels').key(label), text, 'must be "latest" or "v1.x"'));
  return Infinity;
}
