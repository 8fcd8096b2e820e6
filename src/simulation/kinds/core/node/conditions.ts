import type { Node, NodeCondition } from 'kubernetes-types/core/v1.d.ts';
import { findCondition } from '../../../apimachinery/conditions.ts';

export const nodeCondition = (node: Node, type: string): NodeCondition | undefined =>
  findCondition(node.status?.conditions, type);

export const isNodeReady = (node: Node): boolean => nodeCondition(node, 'Ready')?.status === 'True';
