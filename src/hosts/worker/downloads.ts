import type { DownloadReport } from '../../protocol/index.ts';
import type { LazyModule } from '../../simulation/cluster/required-modules.ts';

/** The user is told about a download that takes longer than this. */
const SLOW_AFTER_MS = 4_000;

/** Downloads the simulation's lazy modules and reports the ones that are slow or fail. */
export class Downloads {
  private readonly running = new Map<LazyModule, Promise<boolean>>();
  /** When the current series of downloads began. Undefined if there is none or it was already reported. */
  private sinceMs: number | undefined;
  private readonly report: (report: DownloadReport) => void;
  private readonly nowMs: () => number;

  constructor(report: (report: DownloadReport) => void, nowMs: () => number) {
    this.report = report;
    this.nowMs = nowMs;
  }

  /** Resolves to whether all the modules are loaded. One that failed earlier is tried again. */
  async load(modules: readonly LazyModule[]): Promise<boolean> {
    const missing = modules.filter(({ ready }) => !ready);
    const results = await Promise.all(missing.map((module) => this.running.get(module) ?? this.start(module)));
    return results.every(Boolean);
  }

  /** Call this regularly while the clock is held. */
  reportIfSlow(): void {
    if (this.sinceMs === undefined || this.nowMs() - this.sinceMs < SLOW_AFTER_MS) return;
    this.sinceMs = undefined;
    this.report({ type: 'download', state: 'slow' });
  }

  private start(module: LazyModule): Promise<boolean> {
    if (this.running.size === 0) this.sinceMs = this.nowMs();
    const download = this.download(module).finally(() => {
      this.running.delete(module);
      if (this.running.size === 0) this.sinceMs = undefined;
    });
    this.running.set(module, download);
    return download;
  }

  private async download(module: LazyModule): Promise<boolean> {
    try {
      module.provide(await module.download());
      return true;
    } catch (error) {
      console.warn(`Couldn't load the module "${module.name}":`, error);
      this.report({ type: 'download', state: 'failed' });
      return false;
    }
  }
}
