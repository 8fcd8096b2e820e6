import { useState, type DragEvent } from 'react';
import { holdsFiles, sourcesOf } from '../ui/dropped-files.ts';
import { lazyAction } from '../ui/lazy.tsx';

const openDropped = lazyAction(() => import('./files/open-dropped.ts').then((module) => module.openDropped));

/** Makes the stage a drop zone. */
export function useFileDrop() {
  const [over, setOver] = useState(false);
  const handlers = {
    onDragOver: (event: DragEvent) => {
      if (!holdsFiles(event.dataTransfer)) return;
      event.preventDefault();
      setOver(true);
    },
    onDragLeave: ({ currentTarget, relatedTarget }: DragEvent) =>
      void (currentTarget.contains(relatedTarget as Node | null) || setOver(false)),
    onDrop: (event: DragEvent) => {
      if (!holdsFiles(event.dataTransfer)) return;
      event.preventDefault();
      setOver(false);
      void openDropped(sourcesOf(event.dataTransfer));
    },
  };
  return { over, handlers };
}
