import type { IncomingMessage } from 'node:http';
import { mayContainSecret } from '../../../protocol/commands/secret-commands.ts';
import type { ApiRequest, NonResourceRequest } from '../../../simulation/cluster/api.ts';
import type { RunningSession } from '../../../simulation/cluster/running-session.ts';

const NO_SECRETS = "reading Secrets requires this server's token";
export const SESSION_HAS_SECRETS = "this session contains Secrets, so this request requires the server's token";

const restricted = new WeakSet<IncomingMessage>();

/** Marks a request whose sender may not read Secrets. */
export const restrict = (incoming: IncomingMessage): void => void restricted.add(incoming);
export const isRestricted = (incoming: IncomingMessage): boolean => restricted.has(incoming);

/** For each run, how many commands at the start of its log are known to hold no Secret. */
const cleanCommands = new WeakMap<RunningSession, number>();

/**
 * Whether a run has ever stored a Secret or received one in a command. From then on any free text (commands, terminal
 * output, files, container logs) may hold the values in any encoding, so that text is withheld instead of searched.
 */
export function hasSecrets(run: RunningSession): boolean {
  if (run.observer.secrets.size > 0) return true;
  let clean = cleanCommands.get(run) ?? 0;
  while (clean < run.log.length && !mayContainSecret(run.log[clean]!.command)) clean++;
  cleanCommands.set(run, clean);
  return clean < run.log.length;
}

/** Why a restricted client may not make an API request now, or undefined if it may. */
export function secretRefusal(run: RunningSession, request: ApiRequest | NonResourceRequest): string | undefined {
  if (!('verb' in request)) return undefined;
  if (request.resource === 'secrets') return NO_SECRETS;
  return request.subresource === 'log' && hasSecrets(run) ? SESSION_HAS_SECRETS : undefined;
}

/** Removes the termination messages of all pods in a JSON value. They're a container's output, like its log. */
export function withoutTerminationMessages<Value>(value: Value): Value {
  const json = JSON.stringify(value);
  if (!json.includes('"terminated":{')) return value;
  return JSON.parse(json, (key, field: unknown) => {
    if (key !== 'terminated' || typeof field !== 'object' || field === null) return field;
    const { message: _, ...state } = field as { readonly message?: string };
    return state;
  }) as Value;
}
