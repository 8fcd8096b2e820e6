/** An encoding name as `TextDecoder` accepts it. */
export type Encoding = 'utf-8' | 'utf-16le' | 'utf-16be';

/**
 * Detects a file's encoding: UTF-8, unless a byte-order mark says otherwise. Notepad's “Unicode” and `>` in Windows
 * PowerShell write UTF-16 files. Source: kubernetes v1.32 cli-runtime resource/visitor.go, FileVisitor.
 */
export function encodingOf([first, second]: Uint8Array): Encoding {
  if (first === 0xff && second === 0xfe) return 'utf-16le';
  if (first === 0xfe && second === 0xff) return 'utf-16be';
  return 'utf-8';
}
