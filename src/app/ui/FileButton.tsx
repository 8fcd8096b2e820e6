import { useRef } from 'react';
import { Button } from './index.ts';

interface FileButtonProps {
  readonly label: string;
  readonly accept?: string;
  /** Asks for a folder instead of files. */
  readonly folder?: boolean;
  readonly onFiles: (files: File[]) => void;
}

export function FileButton({ label, accept, folder = false, onFiles }: FileButtonProps) {
  const input = useRef<HTMLInputElement>(null);
  return (
    <>
      <Button onClick={() => input.current!.click()}>{label}</Button>
      <input
        ref={input}
        type="file"
        hidden
        {...(folder ? { webkitdirectory: '' } : { multiple: true, accept })}
        onChange={({ target }) => {
          onFiles([...target.files!]);
          // Otherwise, choosing the same file again does nothing.
          target.value = '';
        }}
      />
    </>
  );
}
