import { useEffect, useState } from 'react';
import type { Change, MessageRecord, SpanRecord } from '../../../protocol/index.ts';
import { type FieldChange, fieldChanges, useAppStore } from '../../state/index.ts';

/** How far before and after a message to search for the related change. */
const NEAR_US = 5_000_000;

export interface MessageStory {
  readonly id: number;
  /** The span that caused the message. Undefined if a timer triggered it. */
  readonly cause: SpanRecord | undefined;
  /** The fields of its object that were changed by the write that caused it or resulted from it. */
  readonly changes: readonly FieldChange[];
}

/** Fetches a message's cause from the host, and finds the change that the message reports or leads to. */
export function useMessageStory(message: MessageRecord): MessageStory | undefined {
  const { session, world } = useAppStore();
  const [story, setStory] = useState<MessageStory>();
  const { id, about, sentUs } = message;
  useEffect(() => {
    let wanted = true;
    const chainOf = async (span: number): Promise<readonly SpanRecord[]> =>
      span === 0 ? [] : (await session.ask({ about: 'chain', span })).spans;
    const tell = async (): Promise<void> => {
      const chain = await chainOf(id);
      const near = world.between(sentUs - NEAR_US, sentUs + NEAR_US).filter(({ key }) => key === about);
      const behind = near.findLast(({ span }) => chain.some((other) => other.id === span));
      const after = behind ? undefined : near.find(({ atUs }) => atUs >= sentUs);
      // A later write counts only if this message is in its causal chain.
      const change =
        behind ?? (after && (await chainOf(after.span)).some((span) => span.id === id) ? after : undefined);
      if (wanted) setStory({ id, cause: chain[1], changes: change ? changesIn(change as Change) : [] });
    };
    // The request fails if the session was forked or its host was replaced.
    tell().catch(() => undefined);
    return () => void (wanted = false);
  }, [id, about, sentUs, session, world]);
  return story?.id === id ? story : undefined;
}

const objectOf = (record: Change['before'] | undefined): unknown =>
  record && 'object' in record ? record.object : undefined;
const changesIn = ({ before, after }: Change): readonly FieldChange[] =>
  fieldChanges(objectOf(before) ?? {}, objectOf(after) ?? {}, 5);
