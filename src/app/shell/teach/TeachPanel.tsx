import { useEffect } from 'react';
import { Slot } from '../../feature-api/Slot.tsx';
import { useMayTeach } from './useMayTeach.ts';

/** What the features offer a teacher. */
export function TeachPanel({ onClose }: { readonly onClose: () => void }) {
  const mayTeach = useMayTeach();
  // The open tab is stored, so a student may find it open in a browser that a teacher has used.
  useEffect(() => {
    if (!mayTeach) onClose();
  }, [mayTeach, onClose]);
  return mayTeach ? <Slot name="teachPanel" /> : null;
}
