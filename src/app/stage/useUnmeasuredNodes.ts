import { useReactFlowStoreApi } from '@xyflow/react';
import { useState } from 'react';

/**
 * Stops React Flow from measuring its nodes. Call it in the component that renders `ReactFlow`.
 *
 * The layout gives every node its size and the stage has no edges, so nothing reads the measurements. Storing them
 * renders the nodes again inside a ResizeObserver callback, together with any other pending update. If that resizes an
 * outer element, the browser reports a ResizeObserver loop error.
 */
export function useUnmeasuredNodes(): void {
  const flow = useReactFlowStoreApi().optionsStore;
  // Not an effect, because React Flow keeps the function that it finds in its first render.
  useState(() => flow.setState({ updateNodeInternals: () => undefined }));
}
