import type { LoggedCommand, SimulationCommand } from '../../../protocol/index.ts';
import { translate, type Language } from '../../i18n/index.ts';
import { describeFault, faultTargetName } from '../faults/index.ts';
import { commonLength, isDone } from '../../state/time/branches.ts';
import { commandMayWrite, wordsOf } from '../../state/index.ts';

/** One thing that was done. Of several in a row with the same `subject`, only the last one counts. */
interface Deed {
  readonly text: string;
  readonly subject?: string;
}

const MAX_DEEDS = 3;
const MAX_LINE_LENGTH = 48;
const NAME = String.raw`(?<name>\w[\w.-]*)`;
const OBJECT = String.raw`\w[\w.]*[ /]${NAME}`;

/** The kubectl commands that the page's own controls run. Any other line is quoted. */
const LINES = Object.entries({
  scale: String.raw`scale ${OBJECT} .*--replicas[= ](?<to>\d+)`,
  image: String.raw`set image ${OBJECT} [^\s=]+=(?<to>\S+)`,
  restart: `rollout restart ${OBJECT}`,
  rollBack: `rollout undo ${OBJECT}`,
  autoscale: `autoscale ${OBJECT}`,
  expose: `expose ${OBJECT}`,
  create: `create deploy(?:ment)? ${NAME}`,
  delete: `delete ${OBJECT}(?= -|$)`,
  drain: `drain ${NAME}`,
  cordon: `cordon ${NAME}`,
  uncordon: `uncordon ${NAME}`,
}).map(([key, source]) => [key as 'scale', new RegExp(`^k(?:ubectl)? ${source}`)] as const);

function lineDeed(line: string, language: Language): Deed {
  const t = translate('futures', language);
  for (const [key, pattern] of /--dry-run|[;&|]/.test(line) ? [] : LINES) {
    const { name, to = '' } = pattern.exec(line)?.groups ?? {};
    if (name) return { text: t(`did.${key}`, { name, to }), subject: `${key} ${name}` };
  }
  return { text: t('did.run', { line: line.length > MAX_LINE_LENGTH ? `${line.slice(0, MAX_LINE_LENGTH)}…` : line }) };
}

function deedOf(command: SimulationCommand, language: Language): Deed {
  const t = translate('futures', language);
  switch (command.type) {
    case 'fault': {
      const target = [command.target].flat().join(',');
      const defaultValue = describeFault(command.fault, target, language).replace(/\.$/, '');
      const name = faultTargetName(command.fault, target, language);
      return { text: t(`faults.${command.fault as 'stop'}`, { name, defaultValue }) };
    }
    case 'traffic': {
      const name = command.service.replace(/^default\//, '');
      return { text: t('did.traffic', { name, to: command.requestsPerSecond }), subject: `traffic ${name}` };
    }
    case 'apply':
    case 'delete-manifest':
    case 'import':
      return { text: t(`did.${command.type}`) };
    default:
      return lineDeed(wordsOf(command), language);
  }
}

/** Names a future after what was done in it since it left `other`, such as "Powered off node-2, scaled shop to 6". */
export function branchName(log: readonly LoggedCommand[], other: readonly LoggedCommand[], language: Language): string {
  const t = translate('futures', language);
  const deeds = log
    .slice(commonLength(log, other))
    .filter((entry) => isDone(entry) && commandMayWrite(entry.command))
    .map(({ command }) => deedOf(command, language))
    .filter(({ subject }, index, all) => subject === undefined || subject !== all[index + 1]?.subject)
    .map(({ text }, index) => (index === 0 ? text : text.replace(/^[A-Z](?=[a-z])/, (first) => first.toLowerCase())));
  if (deeds.length <= MAX_DEEDS) return deeds.join(', ') || t('unchanged');
  // Futures that were left by Undo start alike, so the last change tells them apart.
  return t('long', { first: deeds[0]!, count: deeds.length - 2, last: deeds.at(-1)! });
}
