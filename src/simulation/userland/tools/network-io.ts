import type { Download } from '../../contracts/downloads.ts';
import type { ProgramFiles, ProgramIo, ProgramWait } from '../../contracts/programs.ts';
import type { ToolCall } from './call.ts';

/** What a network client needs from the machine or container that it runs in. */
export interface NetworkIo extends Pick<ProgramIo, 'request' | 'nowUs' | 'why' | 'noteHost' | 'noteLookup'> {
  readonly files: Pick<ProgramFiles, 'read' | 'write'>;
  readonly note?: ProgramIo['note'];
  /** Gets a file from the real Internet. Containers don't have this. */
  readonly download?: (url: string) => Generator<ProgramWait, Download, unknown>;
  /** Names under `localhost`, and the public domains that tutorials use in its place, resolve to 127.0.0.1. */
  readonly hasLocalhostDomain?: boolean | undefined;
  readonly spec: { readonly image: string };
}

export interface NetworkCall extends ToolCall {
  readonly io: NetworkIo;
}
