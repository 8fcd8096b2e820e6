import 'reflect-metadata';
import { randomBytes, webcrypto } from 'node:crypto';
import { isIP } from 'node:net';
import {
  BasicConstraintsExtension,
  cryptoProvider,
  ExtendedKeyUsage,
  ExtendedKeyUsageExtension,
  KeyUsageFlags,
  KeyUsagesExtension,
  PemConverter,
  SubjectAlternativeNameExtension,
  X509CertificateGenerator,
  X509Certificate,
} from '@peculiar/x509';

/** A certificate and its key, in PEM. */
export interface Identity {
  readonly certificate: string;
  readonly key: string;
}

/** This server's certificate authority and the certificates it has signed. */
export interface Pki {
  readonly authority: string;
  readonly authorityKey: string;
  readonly server: Identity;
  /** The identity of kubernetes-admin, in the group system:masters. */
  readonly admin: Identity;
  /** Signs another client certificate. */
  clientFor(name: string, groups: readonly string[]): Promise<Identity>;
}

const algorithm = { name: 'ECDSA', namedCurve: 'P-256', hash: 'SHA-256' } as const;
const YEAR_MS = 365 * 24 * 3_600_000;
/** Allowance for clock skew. */
const LEEWAY_MS = 3_600_000;

interface Signer {
  readonly certificate: X509Certificate;
  readonly key: webcrypto.CryptoKey;
}

const validity = (): { notBefore: Date; notAfter: Date } => ({
  notBefore: new Date(Date.now() - LEEWAY_MS),
  notAfter: new Date(Date.now() + YEAR_MS),
});
const serialNumber = (): string => randomBytes(16).toString('hex');
const newKeys = (): Promise<webcrypto.CryptoKeyPair> =>
  webcrypto.subtle.generateKey(algorithm, true, ['sign', 'verify']);

const pemOf = async (key: webcrypto.CryptoKey): Promise<string> =>
  PemConverter.encode(await webcrypto.subtle.exportKey('pkcs8', key), 'PRIVATE KEY');

/** Returns undefined if the authority has expired. */
async function savedSigner(saved: Identity): Promise<Signer | undefined> {
  const certificate = new X509Certificate(saved.certificate);
  if (certificate.notAfter.getTime() < Date.now()) return undefined;
  const bytes = PemConverter.decodeFirst(saved.key);
  return { certificate, key: await webcrypto.subtle.importKey('pkcs8', bytes, algorithm, true, ['sign']) };
}

async function newSigner(): Promise<Signer> {
  const keys = await newKeys();
  const certificate = await X509CertificateGenerator.createSelfSigned({
    serialNumber: serialNumber(),
    name: [{ CN: ['kubernetes'] }],
    keys,
    signingAlgorithm: algorithm,
    ...validity(),
    extensions: [
      new BasicConstraintsExtension(true, undefined, true),
      new KeyUsagesExtension(KeyUsageFlags.keyCertSign | KeyUsageFlags.digitalSignature, true),
    ],
  });
  return { certificate, key: keys.privateKey };
}

/**
 * Creates a server certificate for `names` and an admin certificate. They are signed by the `saved` certificate
 * authority while that is valid, and otherwise by a new one.
 */
export async function makePki(names: readonly string[], saved?: Identity): Promise<Pki> {
  cryptoProvider.set(webcrypto as unknown as Exclude<Parameters<typeof cryptoProvider.set>[0], string>);
  const signer = (saved && (await savedSigner(saved))) ?? (await newSigner());
  const clientFor = (name: string, groups: readonly string[]): Promise<Identity> =>
    sign(signer, name, groups, ExtendedKeyUsage.clientAuth, []);
  return {
    authority: signer.certificate.toString('pem'),
    authorityKey: await pemOf(signer.key),
    clientFor,
    server: await sign(signer, 'kube-apiserver', [], ExtendedKeyUsage.serverAuth, names),
    admin: await clientFor('kubernetes-admin', ['system:masters']),
  };
}

async function sign(
  { certificate: issuer, key: signingKey }: Signer,
  name: string,
  groups: readonly string[],
  usage: ExtendedKeyUsage,
  names: readonly string[],
): Promise<Identity> {
  const keys = await newKeys();
  const certificate = await X509CertificateGenerator.create({
    serialNumber: serialNumber(),
    subject: [...groups.map((group) => ({ O: [group] })), { CN: [name] }],
    issuer: issuer.subject,
    publicKey: keys.publicKey,
    signingKey,
    signingAlgorithm: algorithm,
    ...validity(),
    extensions: [
      new BasicConstraintsExtension(false),
      new KeyUsagesExtension(KeyUsageFlags.digitalSignature | KeyUsageFlags.keyEncipherment, true),
      new ExtendedKeyUsageExtension([usage]),
      ...(names.length === 0
        ? []
        : [
            new SubjectAlternativeNameExtension(
              names.map((value) => ({ type: isIP(value) ? ('ip' as const) : ('dns' as const), value })),
            ),
          ]),
    ],
  });
  return { certificate: certificate.toString('pem'), key: await pemOf(keys.privateKey) };
}
