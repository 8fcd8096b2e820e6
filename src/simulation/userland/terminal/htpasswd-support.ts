import { Support } from '../../contracts/support.ts';

/** Source: the usage text of htpasswd in Apache HTTP Server 2.4. */
export const htpasswdSupport = new Support({
  title: 'htpasswd options',
  label: (name) => `htpasswd ${name}`,
  implemented: '-b -c -D -i -m -n -p -v',
  noted: {
    '-B -d -s -2 -5': 'the password is hashed with MD5 ($apr1$), which an Ingress accepts too',
    '-C -r': 'it has no effect',
  },
});
