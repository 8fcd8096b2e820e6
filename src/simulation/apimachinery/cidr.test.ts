import { expect, test } from 'vitest';
import { isInCidr, networkOf } from './cidr.ts';

test.each([
  ['10.1.2.3', '10.0.0.0/8', true],
  ['11.1.2.3', '10.0.0.0/8', false],
  ['198.51.100.7', '198.51.100.7/32', true],
  ['198.51.100.8', '198.51.100.7/32', false],
  ['203.0.113.9', '0.0.0.0/0', true],
  ['10.244.1.130', '10.244.1.128/25', true],
  ['2001:db8::1', '0.0.0.0/0', false],
])('%s in %s: %s', (address, cidr, expected) => expect(isInCidr(address, cidr)).toBe(expected));

test.each([
  ['192.168.1.130/25', '192.168.1.128/25', '192.168.1.130/32'],
  ['10.0.0.0/8', '10.0.0.0/8', undefined],
  ['1.2.3.4/0', '0.0.0.0/0', '1.2.3.4/32'],
  ['2001:db8::1/64', '2001:db8::/64', '2001:db8::1/128'],
  ['2001:0:0:10:0:0:0:1/127', '2001:0:0:10::/127', '2001:0:0:10::1/128'],
  ['::/0', '::/0', undefined],
])('the network of %s is %s', (cidr, network, host) => expect(networkOf(cidr)).toEqual({ network, host }));
