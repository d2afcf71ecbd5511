// oidc-provider with one client. Each token request chooses its scopes, its audience (`resource`) and an `email` claim.
const { MODULES, PORT, CLIENT_ID, CLIENT_SECRET, MAILBOX, TOKEN_SECONDS } = process.env;
const { default: Provider } = await import(`${MODULES}/oidc-provider/lib/index.js`);

const provider = new Provider(`http://127.0.0.1:${PORT}`, {
  clients: [
    { client_id: CLIENT_ID, client_secret: CLIENT_SECRET, grant_types: ['client_credentials'], redirect_uris: [], response_types: [] },
  ],
  features: {
    devInteractions: { enabled: false },
    clientCredentials: { enabled: true },
    introspection: { enabled: true },
    resourceIndicators: {
      enabled: true,
      getResourceServerInfo: (request, resource) => ({
        audience: resource,
        scope: 'orders:read orders:write orders:place orders:pay orders:correct orders:all emails:send',
        accessTokenFormat: 'jwt',
      }),
    },
  },
  extraTokenClaims: (request) => ({
    email: request.oidc.body.email,
    mailbox: request.oidc.body.scope === 'https://outlook.office365.com/.default' ? MAILBOX : undefined,
  }),
  ttl: { ClientCredentials: Number(TOKEN_SECONDS) },
});

provider.on('grant.success', () => console.log('token request: granted'));
provider.on('grant.error', (request, error) => console.log(`token request: ${error.message}`));
provider.listen(Number(PORT), '127.0.0.1', () => console.log('issuer is listening'));
