// The report survives a reload in the tab's storage. Its session isn't stored again, because the page saves that anyway.
import type { SessionFile } from '../../../protocol/index.ts';
import { keep, kept } from '../../../app/state/index.ts';
import type { Report } from './drill.ts';

/** Change this along with the types of a report, so that an open tab ignores one from before an update. */
const FORMAT = 2;

interface Saved {
  readonly format: number;
  readonly report: Omit<Report, 'session'>;
  /** The tested session was this many commands of the cluster's log, up to this time. */
  readonly commands: number;
  readonly playheadUs: number;
  readonly fingerprint: number;
}

/** Leaves out what loading a session may reorder or fill in. */
function fingerprintOf({ seed, topology, commands }: SessionFile): number {
  const text = JSON.stringify([
    seed,
    topology.nodes.map(({ name, zone, cpu, memory }) => [name, zone, cpu, memory]),
    commands.map(({ atUs, command }) => [atUs, command.type, 'manifest' in command && command.manifest]),
  ]);
  let hash = 0;
  for (let index = 0; index < text.length; index++) hash = (Math.imul(hash, 31) + text.charCodeAt(index)) | 0;
  return hash;
}

/** A report that doesn't fit in the storage is simply not kept. */
export function saveReport({ session, ...report }: Report): void {
  const { commands, playheadUs } = session;
  const saved: Saved = {
    format: FORMAT,
    report,
    commands: commands.length,
    playheadUs,
    fingerprint: fingerprintOf(session),
  };
  if (!keep('kubeglass.drill', JSON.stringify(saved), 'tab')) keep('kubeglass.drill', undefined, 'tab');
}

/** The saved report, if it's about this cluster or an earlier state of it. */
export function savedReportOn(own: SessionFile): Report | undefined {
  try {
    const { format, report, commands, playheadUs, fingerprint } = JSON.parse(
      kept('kubeglass.drill', 'tab') ?? '',
    ) as Saved;
    const session = { ...own, commands: own.commands.slice(0, commands), playheadUs };
    return format === FORMAT && fingerprint === fingerprintOf(session)
      ? { ...report, session, isRunning: false }
      : undefined;
  } catch {
    return undefined;
  }
}
