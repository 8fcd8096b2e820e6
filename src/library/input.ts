import {
  type Checked,
  IMPLIED_VERSION,
  LATEST_VERSION,
  parseScenario,
  type Refusal,
  type SessionFile,
  type Topology,
} from '../protocol/index.ts';
import { refusalText } from '../protocol/validation/refusal-text.ts';
import { contentOf, readScenarioText, wrongFileProblem } from '../protocol/scenarios/scenario-text.ts';
import { SECOND_US } from '../protocol/time.ts';
import { parseGoDuration } from '../session/index.ts';
import { positionAt } from '../yaml/index.ts';

const errorOf = (refusal: Refusal): Error => new Error(`${refusal.field}: ${refusalText(refusal)}`);

/** An unknown field is usually a typo. */
export function rejectUnknown([field]: readonly string[] = []): void {
  if (field !== undefined) throw new Error(`${field}: unknown field`);
}

/** Throws if the value is invalid or has an unknown field. */
export function valueOf<T>(checked: Checked<T>): T {
  if (!checked.ok) throw errorOf(checked.refusal);
  rejectUnknown(checked.unknown);
  return checked.value;
}

function dataOf(text: string): unknown {
  const wrongFile = wrongFileProblem(text);
  if (wrongFile) throw new Error(`scenario: ${wrongFile}`);
  if (contentOf(text) === 'objects') throw new Error('scenario: has Kubernetes objects; put them under "manifests"');
  const { value, broken, cause, at } = readScenarioText(text);
  if (cause !== undefined) throw new Error(`scenario: ${broken}`);
  if (broken !== undefined) throw new Error(`scenario: line ${positionAt(text, at!.from).line}: ${broken}`);
  return value;
}

/** Adds DNS and NetworkPolicies to a scenario object, except where kubeadm or minikube decides what a cluster has. */
function withNetwork(source: unknown): unknown {
  if (typeof source !== 'object' || source === null || Array.isArray(source) || 'version' in source) return source;
  const { bare, minikube, cloud, dns, networkPlugin } = source as Partial<Topology>;
  if (bare || minikube) return source;
  return {
    ...source,
    // On the control plane, CoreDNS takes no room from the workers and survives their faults.
    dns: dns ?? 'control-plane',
    networkPlugin: networkPlugin ?? (cloud ? 'routed-policy' : 'policy'),
  };
}

/** `hasManifests` means that the session's first command applies the scenario's `manifests`. */
export function readSource(source: unknown): { readonly session: SessionFile; readonly hasManifests: boolean } {
  const isText = typeof source === 'string';
  const data = isText ? dataOf(source) : withNetwork(source);
  // A scenario file describes the same cluster here as in the page and the server.
  const checked = parseScenario(data, { kubernetesVersion: isText ? IMPLIED_VERSION : LATEST_VERSION });
  if (!checked.ok) throw errorOf(checked.refusal);
  const { version, manifests } = data as Record<string, unknown>;
  // A later release may have added fields to a saved session.
  if (version !== undefined) return { session: checked.value, hasManifests: false };
  return { session: valueOf(checked), hasManifests: manifests !== undefined };
}

/** Parses a duration such as `6m` into microseconds. Throws if it's invalid or more than `maxUs`. */
export function durationUs(field: string, text: unknown, maxUs: number): number {
  const us = typeof text === 'string' ? parseGoDuration(text) : undefined;
  if (us === undefined || us < 0) throw new Error(`${field}: must be text with a unit, such as "30s", "6m" or "1h30m"`);
  if (us > maxUs)
    throw new Error(`${field}: must be at most ${Math.floor(maxUs / SECOND_US)}s, where the session would end`);
  return us;
}
