import type { SimulationCommand } from '../../../protocol/commands/commands.ts';

/** The texts of a command that can contain objects. A request counts as its JSON. */
export function textsOf(command: SimulationCommand): readonly string[] {
  if (command.type === 'editor') return [command.text ?? ''];
  if (command.type === 'terminal') return [command.input];
  if (command.type === 'apply') return [command.manifest];
  if (command.type === 'kubectl') return [command.stdin ?? ''];
  if (command.type === 'write-files') return command.files.map(({ text }) => text);
  if (command.type !== 'api' || !('verb' in command.request)) return [];
  return /^(create|update|patch|delete)$/.test(command.request.verb) ? [JSON.stringify(command.request)] : [];
}

/** Returns the command with other texts, in the order of `textsOf`. */
export function withTexts(command: SimulationCommand, texts: readonly string[]): SimulationCommand {
  const [text] = texts;
  if (command.type === 'editor') return { ...command, text };
  if (command.type === 'terminal') return { ...command, input: text };
  if (command.type === 'apply') return { ...command, manifest: text };
  if (command.type === 'kubectl') return { ...command, stdin: text };
  if (command.type === 'api') return { ...command, request: JSON.parse(text) as typeof command.request };
  if (command.type !== 'write-files') return command;
  return { ...command, files: command.files.map((file, i) => ({ ...file, text: texts[i] })) };
}

export const mentionsGeneratedField = (text: string): boolean => /\b(resourceVersion|uid)["':]/.test(text);

/** A quick test that needs no parser. If it's true, the command needs `copiesModule`. */
export const mayContainCopy = (command: SimulationCommand): boolean => textsOf(command).some(mentionsGeneratedField);
