import type { HttpAnswer, ProgramSpec } from '../../contracts/programs.ts';

/** The response of a server that only takes the place of an image's real program. */
export const placeholderAnswer = ({ podNamespace, objectName, image }: ProgramSpec, body: string): HttpAnswer => ({
  status: 200,
  body,
  placeholder: { pod: `pods/${podNamespace}/${objectName}`, image },
});
