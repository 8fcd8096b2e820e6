import type { Secret } from 'kubernetes-types/core/v1.d.ts';
import type { ValidatingWebhookConfiguration } from 'kubernetes-types/admissionregistration/v1.d.ts';
import { encodeBase64 } from '../../apimachinery/base64.ts';
import type { Typed } from '../../apimachinery/meta.ts';
import { formatTime } from '../../apimachinery/time.ts';
import { inGroup } from '../../client-go/resources.ts';
import type { ProgramIo } from '../../contracts/programs.ts';
import { Client, isFailure, resources } from '../../client-go/index.ts';
import type { Process } from '../../engine/index.ts';
import { accountOf } from '../daemons/account.ts';
import type { ContainerDaemon } from '../daemons/daemon.ts';

const webhooks = inGroup<Typed<ValidatingWebhookConfiguration>>(
  'admissionregistration.k8s.io',
  'validatingwebhookconfigurations',
  false,
);

/** The `create` or `patch` task. Returns an error message if it fails. */
type Task = (
  client: Client,
  flag: (name: string) => string,
  say: (text: string) => void,
) => Process<string | undefined>;

/**
 * Creates the TLS certificate for an admission webhook (`create`) and writes it into the webhook's configuration
 * (`patch`). Source: ingress-nginx images/kube-webhook-certgen (behavior only). Differs: the certificate is readable
 * text that names its subject. It has no key.
 */
export const webhookCertgen: ContainerDaemon = (server) => (io, _listen, end) =>
  function* (self) {
    const [name = '', ...flags] = io.spec.args;
    const given = new Map(flags.map((word) => word.replace(/^--/, '').split(/=(.*)/s) as [string, string]));
    const client = new Client(self, server, { user: accountOf(io), userAgent: 'kube-webhook-certgen', qps: -1 });
    const task = tasks[name];
    const problem = task
      ? yield* task(
          client,
          (flag) => given.get(flag) ?? '',
          (text) => say(io, 'info', text),
        )
      : `unknown command "${name}" for "kube-webhook-certgen"`;
    if (problem !== undefined) say(io, 'fatal', problem);
    end(problem === undefined ? 0 : 1);
  };

const say = (io: ProgramIo, level: string, msg: string): void =>
  io.print(JSON.stringify({ level, msg, time: formatTime(io.nowUs()) }));

const create: Task = function* (client, flag, say) {
  const [namespace, name] = [flag('namespace'), flag('secret-name')];
  const secrets = client.resource(resources.secrets);
  const known = yield* secrets.get(namespace, name);
  if (!isFailure(known)) return (say('secret already exists'), undefined);
  if (known.code !== 404) return known.message;
  say('creating new secret');
  const pem = (what: string, text: string): string =>
    encodeBase64(`-----BEGIN ${what}-----\n${encodeBase64(text)}\n-----END ${what}-----\n`);
  const made: Typed<Secret> = {
    apiVersion: 'v1',
    kind: 'Secret',
    metadata: { namespace, name },
    data: {
      ca: pem('CERTIFICATE', 'nil1'),
      cert: pem('CERTIFICATE', `nil2 for ${flag('host')}`),
      key: pem('EC PRIVATE KEY', 'none'),
    },
  };
  const reply = yield* secrets.create(made);
  return isFailure(reply) ? reply.message : undefined;
};

const patch: Task = function* (client, flag, say) {
  const secret = yield* client.resource(resources.secrets).get(flag('namespace'), flag('secret-name'));
  if (isFailure(secret)) return secret.message;
  const door = client.resource(webhooks);
  const found = yield* door.get('', flag('webhook-name'));
  if (isFailure(found)) return found.message;
  say(
    `patching webhook configurations '${flag('webhook-name')}' mutating=false, validating=true, failurePolicy=${flag('patch-failure-policy')}`,
  );
  const trusted = found.webhooks?.map((one) => ({
    ...one,
    clientConfig: { ...one.clientConfig, caBundle: secret.data?.['ca'] },
    ...(flag('patch-failure-policy') === '' ? {} : { failurePolicy: flag('patch-failure-policy') }),
  }));
  const reply = yield* door.update({ ...found, webhooks: trusted });
  if (isFailure(reply)) return reply.message;
  say('Patched hook(s)');
  return undefined;
};

const tasks: Readonly<Record<string, Task>> = { create, patch };
