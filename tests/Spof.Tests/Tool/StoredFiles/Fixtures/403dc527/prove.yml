# Settings for 'spof prove'. Programs also read their appsettings files and user secrets.

servers:

stubs:
  'rates.acme.io': [{ request: '*', status: 200, body: '{}' }]

programs:
  'web':

# A test issuer replaces the identity provider, and signs in a user with these roles and scopes.
# signIn: { roles: [], scopes: [] }

# Also call the GET routes that may change data. Set it only if you can restore the data of your servers.
# allowWrites: true
