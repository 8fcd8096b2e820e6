import type { HttpAnswer, ProgramSpec } from '../../contracts/programs.ts';
import { notSimulatedNote, splitNames } from '../../contracts/support.ts';

/** The response of a server that only takes the place of an image's real program. */
export const placeholderAnswer = ({ podNamespace, objectName, image }: ProgramSpec, body: string): HttpAnswer => ({
  status: 200,
  body,
  placeholder: { pod: `pods/${podNamespace}/${objectName}`, image },
});

export const placeholderNote = ({ image }: ProgramSpec): string =>
  notSimulatedNote(image, 'a placeholder runs instead');

/** Adds a note as the last line of a placeholder's page. */
export const withNoteLine = ({ leniency }: ProgramSpec, body: string, note: string): string =>
  leniency?.omitsServerNotes ? body : `${body}${note}\n`;

/** The 404 of a server for a path that the real one has, if its first segment is among `realPaths`. */
export function missingPage({ leniency }: ProgramSpec, path: string, realPaths: string, body: string): HttpAnswer {
  const [, first] = path.split(/[/?]/);
  const isReal = !leniency?.omitsServerNotes && splitNames(realPaths).includes(first);
  return {
    status: 404,
    body,
    ...(isReal && { notes: [notSimulatedNote(`this server's /${first}`, 'it answers 404')] }),
  };
}
