import type { ComponentProps } from 'react';

/** It keeps the focus after its move has left nothing to do. */
export const MoveButton = ({
  run,
  ...props
}: { readonly run: (() => void) | undefined } & ComponentProps<'button'>) => (
  <button type="button" className="role-button" aria-disabled={!run} onClick={run} {...props} />
);
