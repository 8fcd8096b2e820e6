import { useMemo } from 'react';
import { useStore } from 'zustand';
import { Excess, type OutputRecord } from '../../../protocol/index.ts';
import { isPast, store } from '../../state/index.ts';
import type { FetchResult } from './fetch-text.ts';
import { FetchDialog } from './FetchDialog.tsx';

const keyOf = ({ terminal, fetch }: OutputRecord): string => `${terminal}/${fetch}`;

/** The oldest request that a terminal is still waiting for, with the last line that was typed there before it. */
function firstWaiting(records: readonly OutputRecord[]): { request: OutputRecord; typed: string } | undefined {
  const waiting = new Map<string, { request: OutputRecord; typed: string }>();
  const typed = new Map<string, string>();
  for (const record of records) {
    if (record.kind === 'typed') typed.set(record.terminal, record.text);
    if (record.kind === 'fetch')
      waiting.set(keyOf(record), { request: record, typed: typed.get(record.terminal) ?? '' });
    if (record.kind === 'closed')
      for (const [key, { request }] of waiting) if (request.terminal === record.terminal) waiting.delete(key);
    if (record.kind === 'fetch-closed') waiting.delete(keyOf(record));
  }
  return waiting.values().next().value;
}

async function answer(request: OutputRecord, result: FetchResult): Promise<void> {
  const { terminal, text: url } = request;
  try {
    const fetched = 'notText' in result ? { problem: result.problem } : result;
    await store().act({ type: 'fetched', terminal, url, ...fetched });
  } catch (error) {
    // Any other error means that the timeline changed, which ends the request too.
    if (error instanceof Excess && 'text' in result) await answer(request, { problem: 'rejected' });
  }
}

/** Answers the terminals' requests for URLs, one at a time. The answer is a command, so replays don't ask again. */
export function FetchRequests() {
  const { records, epoch, typedHere } = useStore(store().transcript);
  const isLive = useStore(store().playback, (state) => state.ready && state.progress === null && !isPast(state));
  const waiting = useMemo(() => firstWaiting(records), [records]);
  if (!waiting || !isLive) return null;
  const { request, typed } = waiting;
  const { session, playback } = store();
  const isOwn = typedHere.has(typed.trim());
  const isTyped = typedHere.get(typed.trim()) === epoch;
  // Other viewers of a served cluster see the same request.
  if (session.isServed && !isOwn) return null;
  const { nowUs } = playback.getState();
  const isAnsweredLater = session.file.commands.some(
    ({ atUs, command }) => atUs > nowUs && command.type === 'fetched' && command.url === request.text,
  );
  if (isAnsweredLater && !isTyped) return null;
  return (
    <FetchDialog
      key={`${epoch}/${keyOf(request)}`}
      url={request.text}
      source={isTyped ? 'typed' : 'session'}
      onDone={(result) => void answer(request, result)}
    />
  );
}
