import type { WebhookRequest } from '../../../../protocol/insides/kube-apiserver.ts';
import type { AdmissionRequest } from './plugin.ts';

const MAX_ENTRIES = 40;

interface Entry {
  report: WebhookRequest;
  /** The request's `Scope`, until it's answered. */
  scope: object | undefined;
}

function senderOf({ notes, operation, object, namespace, user }: AdmissionRequest): string {
  if (notes) return 'kubectl';
  // Mutating webhooks see an object before it's validated.
  const owners = operation === 'CREATE' ? object?.metadata?.ownerReferences : undefined;
  const owner = Array.isArray(owners) ? owners.find((one) => one?.controller) : undefined;
  const isWorkload = owner !== undefined && /^(Deployment|(Replica|Stateful|Daemon)Set|(Cron)?Job)$/.test(owner.kind);
  return isWorkload ? `${String(owner.kind).toLowerCase()}s/${namespace}/${owner.name}` : user.name;
}

/** Keeps each sender's latest request to each webhook, for the page. Nothing in the simulation reads it. */
export class WebhookLog {
  private readonly entries = new Map<string, Entry>();

  add(request: AdmissionRequest, seen: Pick<WebhookRequest, 'webhook' | 'version' | 'atUs' | 'result' | 'call'>): void {
    const { operation, resource, subresource, dryRun, warned } = request;
    const sender = senderOf(request);
    const key = `${seen.webhook} ${sender}`;
    const before = this.entries.get(key)?.report;
    const earlier = before?.version === seen.version ? before.refusals : 0;
    const refusals = seen.result === 'refused' ? earlier + 1 : seen.result === 'waiting' ? earlier : 0;
    const action = `${operation} ${resource}${subresource && `/${subresource}`}`;
    const stores = !dryRun && request.object !== undefined;
    this.entries.delete(key);
    this.entries.set(key, { report: { ...seen, sender, action, stores, refusals }, scope: warned });
    if (this.entries.size > MAX_ENTRIES) this.entries.delete(this.entries.keys().next().value!);
  }

  finish(scope: object, code: number): void {
    if (this.entries.size === 0) return;
    for (const entry of this.entries.values()) {
      if (entry.scope !== scope) continue;
      entry.report = { ...entry.report, code };
      entry.scope = undefined;
    }
  }

  reports(): WebhookRequest[] {
    return [...this.entries.values()].map(({ report }) => report);
  }
}
