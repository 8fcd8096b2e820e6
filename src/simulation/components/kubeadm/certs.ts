import { decodeBase64 } from '../../apimachinery/base64.ts';
import { monthName } from '../../apimachinery/calendar.ts';
import { formatTime, shortHumanDuration } from '../../apimachinery/time.ts';
import type { Process } from '../../engine/index.ts';
import { certificateExpiryUs } from '../../kinds/certificates/expiry.ts';
import { ADMIN, adminClient } from './admin.ts';
import { files as all, renew } from './certificates.ts';
import type { Given } from './command-line.ts';
import { type ClusterSettings, readConfigFile, storedSettings } from './config-file.ts';
import { fetchConfiguration } from './configuration.ts';
import { type KubeadmContext, KubeadmError } from './context.ts';
import { textAt } from './text-at.ts';
import { table } from './token.ts';
import { newCertificateKey } from './upload-certs.ts';

/** `Jan 01, 2026 00:00 UTC`. */
function dateOf(us: number): string {
  const [, year, day, time] = /^(\d+)-\d+-(\d+)T(\d+:\d+)/.exec(formatTime(us))!;
  return `${monthName(formatTime(us))} ${day}, ${year} ${time} UTC`;
}

/** `kubeadm certs check-expiration|renew|certificate-key`. Source: kubernetes v1.32 cmd/kubeadm/app/cmd/certs.go. */
export function* certs(context: KubeadmContext, { words, flags }: Given, verb: string): Process<void> {
  if (verb === 'certificate-key') return context.out(`${newCertificateKey(context)}\n`);
  const settings = yield* settingsOf(context, flags.get('--config'), verb);
  context.out('\n');
  if (verb === 'renew') return renewed(context, settings, words);
  const ends = all.map((one) => ({ ...one, untilUs: endOf(context, one.path) }));
  const { nowUs } = context.self.engine;
  const when = (untilUs: number | undefined): readonly string[] =>
    untilUs === undefined ? ['!MISSING!', ''] : [dateOf(untilUs), left(untilUs - nowUs)];
  context.out(
    `${table([
      ['CERTIFICATE', 'EXPIRES', 'RESIDUAL TIME', 'CERTIFICATE AUTHORITY', 'EXTERNALLY MANAGED'],
      ...ends.flatMap((one) => (one.isAuthority ? [] : [[one.title, ...when(one.untilUs), one.by, 'no']])),
    ])}\n`,
  );
  context.out(
    table([
      ['CERTIFICATE AUTHORITY', 'EXPIRES', 'RESIDUAL TIME', 'EXTERNALLY MANAGED'],
      ...ends.flatMap((one) => (one.isAuthority ? [[one.title, ...when(one.untilUs), 'no']] : [])),
    ]),
  );
}

/** Reads `--config`, or else the cluster's configuration. After an expiry that fails, so the defaults apply. */
function* settingsOf(context: KubeadmContext, path: string | undefined, verb: string): Process<ClusterSettings> {
  const { files, self } = context;
  if (path && !self.engine.leniency.ignoresCertificateExpiry)
    return readConfigFile(context, path).ClusterConfiguration ?? {};
  const read = files.read(ADMIN) !== undefined && (yield* fetchConfiguration(context, adminClient(context), verb));
  if (read && 'text' in read) return storedSettings(read.text);
  context.err(`[${verb}] Error reading configuration from the Cluster. Falling back to default configuration\n`);
  return {};
}

const left = (us: number): string => (us < 0 ? '<invalid>' : shortHumanDuration(us));

/** Reads a certificate's expiry time. For a kubeconfig, it reads the client certificate's. */
function endOf({ files }: KubeadmContext, path: string): number | undefined {
  const text = files.read(path);
  if (text === undefined) return undefined;
  return certificateExpiryUs(path.endsWith('.conf') ? certificateIn(text) : text);
}

function certificateIn(config: string): string {
  return decodeBase64(textAt(config, 'users', 0, 'user', 'client-certificate-data') ?? '');
}

function renewed(context: KubeadmContext, settings: ClusterSettings, [name]: readonly string[]): void {
  const chosen = all.filter(({ title, isAuthority }) => !isAuthority && (name === 'all' || name === title));
  if (chosen.length === 0) throw new KubeadmError(`unknown command "${name ?? ''}" for "kubeadm certs renew"`);
  for (const one of chosen) {
    renew(context, settings, one);
    context.out(`certificate for ${one.title} renewed\n`);
  }
  context.out(
    '\nDone renewing certificates. You must restart the kube-apiserver, kube-controller-manager, kube-scheduler and etcd, so that they can use the new certificates.\n',
  );
}
