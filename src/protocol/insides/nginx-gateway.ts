/** The Gateway controller's internal state, for the inspector. */
export interface NginxGatewayInspection {
  /**
   * The requests sent to each HTTPRoute backend since startup. Keys are the route's `namespace/name`, the rule's index
   * and the backend's index: `default/shop/0/1`.
   */
  readonly sent: Readonly<Record<string, number>>;
}
