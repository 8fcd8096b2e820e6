import type { Secret } from 'kubernetes-types/core/v1.d.ts';
import { decodeBase64, encodeBase64 } from '../../apimachinery/base64.ts';
import type { Typed } from '../../apimachinery/meta.ts';
import { isNotFound } from '../../apimachinery/status.ts';
import { type Client, isFailure, resources } from '../../client-go/index.ts';
import type { Process } from '../../engine/index.ts';
import { tokenSecretName } from '../../kinds/core/bootstrap-token.ts';
import { shared } from './certificates.ts';
import { readersOfCertificates } from './cluster-objects.ts';
import { type KubeadmContext, KubeadmError, PKI } from './context.ts';
import { put, putAll } from './objects.ts';
import { seal, unseal } from './seal.ts';
import { createToken, newToken, partsOf } from './token.ts';

const NAME = 'kubeadm-certs';
const WHERE = `in Secret "${NAME}" in the "kube-system" Namespace`;
const keyIn = (file: string): string => file.replaceAll('/', '-');

/** 32 bytes, in hexadecimal digits. */
export function newCertificateKey({ self }: KubeadmContext): string {
  const draw = self.engine.naming.next('certificate-key', self.machine.name);
  return Array.from({ length: 64 }, () => draw(16).toString(16)).join('');
}

/** Throws if the key is malformed. */
export function checkKey(key: string): void {
  const odd = /[^0-9a-f]/i.exec(key)?.[0];
  const problem =
    odd !== undefined
      ? `encoding/hex: invalid byte: U+${odd.codePointAt(0)!.toString(16).toUpperCase().padStart(4, '0')} '${odd}'`
      : key.length % 2 === 1
        ? 'encoding/hex: odd length hex string'
        : key.length !== 64
          ? `crypto/aes: invalid key size ${key.length / 2}`
          : undefined;
  if (problem !== undefined) throw new KubeadmError(`error decoding certificate key: ${problem}`);
}

/**
 * Uploads the certificates that other control plane machines need, encrypted with the certificate key. The Secret is
 * owned by a two-hour token and is deleted with it. Source: kubernetes v1.32
 * cmd/kubeadm/app/phases/copycerts/copycerts.go, UploadCerts.
 */
export function* uploadCertificates(context: KubeadmContext, client: Client, key: string): Process<void> {
  const { out, files } = context;
  out(`[upload-certs] Storing the certificates ${WHERE}\n`);
  checkKey(key);
  const token = newToken(context);
  yield* createToken(context, client, token, '2h', 'Proxy for managing TTL for the kubeadm-certs secret', false);
  const owner = yield* client.resource(resources.secrets).get('kube-system', tokenSecretName(partsOf(token)[0]));
  if (isFailure(owner)) throw new KubeadmError(`error uploading certs: error to get token reference: ${owner.message}`);
  const { name, uid } = owner.metadata;
  const data = shared.map((file) => [keyIn(file), encodeBase64(seal(files.read(`${PKI}/${file}`) ?? '', key))]);
  yield* put(client, {
    apiVersion: 'v1',
    kind: 'Secret',
    metadata: {
      name: NAME,
      namespace: 'kube-system',
      ownerReferences: [{ apiVersion: 'v1', kind: 'Secret', name, uid, controller: true, blockOwnerDeletion: true }],
    },
    data: Object.fromEntries(data),
  } as unknown as Typed<Secret>);
  yield* putAll(client, readersOfCertificates);
  out(`[upload-certs] Using certificate key:\n${key}\n`);
}

/** Downloads and decrypts the certificates on a joining machine. Source: the same file, DownloadCerts. */
export function* downloadCertificates({ out, files }: KubeadmContext, client: Client, key: string): Process<void> {
  const fail = (why: string): KubeadmError => new KubeadmError(`error downloading certs: ${why}`);
  out(`[download-certs] Downloading the certificates ${WHERE}\n`);
  const secret = yield* client.resource(resources.secrets).get('kube-system', NAME);
  if (isNotFound(secret))
    throw fail(
      `error downloading the secret: Secret "${NAME}" was not found in the "kube-system" Namespace. This Secret might have expired. Please, run \`kubeadm init phase upload-certs --upload-certs\` on a control plane to generate a new one`,
    );
  if (isFailure(secret)) throw fail(`error downloading the secret: ${secret.message}`);
  for (const file of shared) {
    const sealed = secret.data?.[keyIn(file)];
    if (sealed === undefined)
      throw fail(`the Secret does not include the required certificate or key - name: ${file}, path: ${PKI}/${file}`);
    const text = unseal(decodeBase64(sealed), key);
    if (text === undefined)
      throw fail('error decoding secret data with provided key: cipher: message authentication failed');
    files.write(`${PKI}/${file}`, text);
  }
  out(`[download-certs] Saving the certificates to the folder: "${PKI}"\n`);
}
