import type { HttpAnswer, HttpRequest, Listener, ProgramWait } from '../../contracts/programs.ts';
import { isNewNote } from '../../contracts/support.ts';
import type { Runtime } from './runtime.ts';
import type { ContainerRecord } from './store.ts';

type Responding = Generator<ProgramWait, HttpAnswer, unknown>;

/** Whether `ProgramIo.note` writes this line for `reader`. */
export const showsNote = ({ options }: Runtime, reader: object, line: string): boolean =>
  !options.leniency?.omitsServerNotes && isNewNote(reader, line);

/** The notes of the servers that listen in a container. */
export const serverNotes = ({ options }: Runtime, { listeners = [] }: ContainerRecord): readonly string[] =>
  options.leniency?.omitsServerNotes ? [] : listeners.flatMap(({ notes }) => notes ?? []);

/** Runs a server's HTTP handler, and adds the server's notes to those of the response. */
export function respondWithNotes(
  { options }: Runtime,
  server: Listener,
  request: HttpRequest,
): HttpAnswer | Responding {
  const [response, { notes }] = [server.http!(request), server];
  if (!notes?.length || options.leniency?.omitsServerNotes) return response;
  return 'next' in response ? withNotesLater(response, notes) : withNotes(response, notes);
}

const withNotes = (answer: HttpAnswer, notes: readonly string[]): HttpAnswer => ({
  ...answer,
  notes: [...new Set([...notes, ...(answer.notes ?? [])])],
});

function* withNotesLater(responding: Responding, notes: readonly string[]): Responding {
  return withNotes(yield* responding, notes);
}
