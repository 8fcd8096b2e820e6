import { type DecodedFile, decodeFile } from '../../../protocol/text/decode-file.ts';
import { type TextProblem, textProblemMessage } from '../../../protocol/text/text-problem.ts';
import { currentLanguage } from '../../i18n/index.ts';

export const fileText = async (file: Blob | Response): Promise<DecodedFile> =>
  decodeFile(new Uint8Array(await file.arrayBuffer()));

/** The problem in the page's language. Leave out `file` where its name is shown next to the message. */
export const notTextMessage = (problem: TextProblem, file?: string): string =>
  (file === undefined ? '' : `${file}: `) + textProblemMessage(problem, currentLanguage());
