import type { NodeFailure } from '../../../read-cluster/node-failure.ts';
import { NodeFailureStatus } from '../failures/NodeFailureStatus.tsx';
import { styleOf } from '../../kit/look/geometry.ts';
import { STATUS_HEIGHT } from '../layout/node-card.ts';
import type { NodeContents } from '../layout/node-contents.ts';
import { Bars } from './Bars.tsx';
import { PullHint } from './PullHint.tsx';

interface NodeFooterProps {
  readonly name: string;
  readonly failure: NodeFailure | undefined;
  readonly contents: NodeContents;
}

/** The width that two meters need, in pixels. */
const TWO_METERS = 200;
/** The width that both states need on one line, without short words. */
const WHOLE_LINE = 235;

/** What a node shows under its pods. */
export function NodeFooter({ name, failure, contents: { status, hint, meters } }: NodeFooterProps) {
  const isWide = status !== undefined && status.width >= 200;
  const isLine = isWide && status.height < STATUS_HEIGHT.lines;
  return (
    <>
      {status && failure && (
        <div className="node-card__footer" style={styleOf(status)}>
          <NodeFailureStatus
            failure={failure}
            shape={isLine ? 'line' : isWide && status.height === STATUS_HEIGHT.box ? 'box' : 'lines'}
            isBrief={status.width < (isLine ? WHOLE_LINE : 150)}
          />
        </div>
      )}
      {hint && (
        <div className="node-card__footer" style={styleOf(hint)}>
          <PullHint node={name} />
        </div>
      )}
      {meters && (
        <div className="node-card__footer" style={styleOf(meters)}>
          <Bars node={name} width={meters.width} count={meters.width >= TWO_METERS ? 2 : 1} />
        </div>
      )}
    </>
  );
}
