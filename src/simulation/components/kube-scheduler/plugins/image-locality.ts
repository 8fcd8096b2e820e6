import { type AnyPlugin, type Handle, MAX_NODE_SCORE } from '../framework/interface.ts';
import type { NodeInfo } from '../framework/node-info.ts';

const MEGABYTE = 1024 * 1024;
const MIN_BYTES = 23 * MEGABYTE;
const MAX_BYTES_PER_CONTAINER = 1000 * MEGABYTE;

/**
 * Prefers nodes that already have the pod's images. The score grows with an image's size and with how many nodes have
 * it, so that an image on only one node doesn't attract every pod. Source: kubernetes v1.32
 * plugins/imagelocality/image_locality.go.
 */
export const imageLocality = (handle: Handle): AnyPlugin => ({
  name: 'ImageLocality',
  score(_state, pod, node) {
    if (node.images === undefined) return 0;
    const { images } = pod;
    const bytes = spreadBytes(images, node, handle.snapshot.nodes.length);
    const max = MAX_BYTES_PER_CONTAINER * images.length;
    const clamped = bytes < MIN_BYTES ? MIN_BYTES : bytes > max ? max : bytes;
    return Math.floor((MAX_NODE_SCORE * (clamped - MIN_BYTES)) / (max - MIN_BYTES));
  },
});

function spreadBytes(images: readonly string[], node: NodeInfo, nodes: number): number {
  let sum = 0;
  for (const image of images) {
    const state = node.images!.get(image);
    if (state !== undefined) sum += Math.trunc(state.sizeBytes * (state.numNodes / nodes));
  }
  return sum;
}
