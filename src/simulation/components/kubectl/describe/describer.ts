import type { KubeObject } from '../../../apimachinery/meta.ts';
import type { Process } from '../../../engine/index.ts';
import type { Session } from '../session.ts';
import type { Lines } from './lines.ts';

/** Describes one kind by writing tab-separated lines. It omits the trailing events unless it places them elsewhere. */
export type Describer = (session: Session, object: KubeObject, lines: Lines, context: DescribeContext) => Process<void>;

export interface DescribeContext {
  readonly showEvents: boolean;
}
