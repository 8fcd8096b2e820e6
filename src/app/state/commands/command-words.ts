import { subjectsOf } from '../../../protocol/behaviors/behavior-fields.ts';
import type { ApiCommand, SimulationCommand } from '../../../protocol/index.ts';
import { mayWrite } from '../../../protocol/commands/may-write.ts';

const MOST = 120;

type ApiRequest = Extract<ApiCommand['request'], { verb: unknown }>;

/** A create request has the object's name only in its body. */
const requestWords = ({ verb, resource, name, body }: ApiRequest): string =>
  `${verb} ${resource} ${name ?? (body as { metadata?: { name?: string } } | undefined)?.metadata?.name ?? ''}`.trim();

/** Parses the Service name and request rate from a scripted traffic command. Returns undefined for other lines. */
export function usersIn(line: string): { readonly name: string; readonly count: number } | undefined {
  const [, json] = /^kubeglass\.command\((\{"type":"traffic".*\})\)$/.exec(line) ?? [];
  if (json === undefined) return undefined;
  const { service, requestsPerSecond } = JSON.parse(json) as Extract<SimulationCommand, { type: 'traffic' }>;
  return { name: service, count: requestsPerSecond };
}

/** Formats a command as a user would type it: a kubectl line, or a fault's name and target. */
export function wordsOf(command: SimulationCommand, maxLength = MOST): string {
  switch (command.type) {
    case 'fault':
      return `fault ${command.fault} ${typeof command.target === 'string' ? command.target : command.target.join(',')}`;
    case 'traffic':
      return `traffic ${command.service} ${command.requestsPerSecond}/s`;
    case 'behavior':
      return `behavior ${command.off ? 'off ' : ''}${subjectsOf(command.behaviors).join(' ')}`.slice(0, maxLength);
    case 'stand-in':
      return `stand-in ${command.off ? 'off ' : ''}${command.images.join(' ')}`.slice(0, maxLength);
    case 'apply':
      return `kubectl apply -f -${command.dryRun ? ` --dry-run=${command.dryRun}` : ''}`;
    case 'import':
      return 'import';
    case 'delete-manifest':
      return 'kubectl delete -f -';
    case 'kubectl':
      return (command.line.startsWith('kubectl') ? command.line : `kubectl ${command.line}`).slice(0, maxLength);
    case 'terminal':
      return command.close ? 'exit' : command.input.trim().slice(0, maxLength) || 'Enter';
    case 'editor':
      return 'kubectl edit';
    case 'write-files':
      return `write-files ${command.files
        .map(({ path }) => path)
        .join(' ')
        .slice(0, maxLength)}`;
    case 'fetched':
      return command.url.slice(0, maxLength);
    case 'api':
      return 'verb' in command.request ? requestWords(command.request) : command.type;
    case 'input':
    case 'hang-up':
      return command.type;
  }
}

/** Whether a command may change the cluster, judging by its text. */
export const commandMayWrite = (command: SimulationCommand): boolean => mayWrite(wordsOf(command));
