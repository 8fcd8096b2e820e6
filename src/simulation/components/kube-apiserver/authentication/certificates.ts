import { getOrInsert } from '../../../../protocol/collections.ts';
import { anonymous, AUTHENTICATED, groupsOf, type UserInfo } from '../authentication.ts';

/**
 * Maps client certificates to users by common name and organizations. Users are cached because there are few
 * certificates and many requests, and the same certificate must give the same object. Source: kubernetes v1.32
 * staging/src/k8s.io/apiserver/pkg/authentication/request/x509/x509.go, CommonNameUserConversion.
 */
export class Certificates {
  private readonly known = new Map<string, UserInfo>();
  private readonly strangers = new Map<string, UserInfo>();

  /** Returns the user for one of the cluster's own certificates, whose groups follow from its name. */
  user(name: string): UserInfo {
    return getOrInsert(this.known, name, () =>
      name === '' || name === anonymous.name
        ? anonymous
        : Object.freeze({ name, groups: Object.freeze([...groupsOf(name), AUTHENTICATED]) }),
    );
  }

  /** Returns the user for a certificate supplied by the client. */
  stranger(name: string, groups: readonly string[]): UserInfo {
    const key = JSON.stringify([name, groups]);
    return getOrInsert(this.strangers, key, () =>
      Object.freeze({ name, groups: Object.freeze([...groups, AUTHENTICATED]), outside: true }),
    );
  }
}
