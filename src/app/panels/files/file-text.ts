import { encodingOf } from '../../../protocol/text/encoding.ts';

/** A file's decoded text, or the first line with an invalid byte (for example, from a legacy code page). */
export type FileText = { readonly text: string } | { readonly line: number };

/** Decodes strictly and never guesses the encoding, because a lost character would silently change a name. */
export async function fileText(file: Blob): Promise<FileText> {
  const bytes = new Uint8Array(await file.arrayBuffer());
  const encoding = encodingOf(bytes);
  try {
    return { text: new TextDecoder(encoding, { fatal: true }).decode(bytes) };
  } catch {
    const [before] = new TextDecoder(encoding).decode(bytes).split('\uFFFD', 1);
    return { line: before!.split('\n').length };
  }
}
