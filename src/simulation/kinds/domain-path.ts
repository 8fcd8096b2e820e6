import { invalid, required } from '../apimachinery/field.ts';
import type { FieldError, Path } from '../apimachinery/field.ts';
import { isDNS1123Subdomain, regexError } from '../apimachinery/validation.ts';
import { invalidFor } from './values.ts';

const pathFormat = String.raw`[A-Za-z0-9/\-._~%!$&'()*+,;=:]+`;
const pathPattern = new RegExp(`^${pathFormat}$`);

/** Validates a path such as 'example.com/name'. Source: apimachinery util/validation, IsDomainPrefixedPath. */
export function domainPathErrors(text: string | undefined | null, at: Path): FieldError[] {
  if (!text) return [required(at, '')];
  const slash = text.indexOf('/');
  const [host, rest] = [text.slice(0, Math.max(slash, 0)), text.slice(slash + 1)];
  if (slash < 1 || rest === '') return [invalid(at, text, 'must be a domain-prefixed path (such as "acme.io/foo")')];
  const errors = invalidFor(at, host, isDNS1123Subdomain(host));
  return pathPattern.test(rest) ? errors : [...errors, invalid(at, rest, regexError('Invalid path', pathFormat))];
}
