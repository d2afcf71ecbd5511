-- When a claim expires. A live claim belongs to its owner; any instance may take over every other one.
-- A claim that ends much later than a new one would was written before the clock was set back, and has expired too.
-- The two minutes spare the claims of instances that are configured with a longer lifetime.
create function claim_is_live(expires_at timestamptz, lifetime interval) returns boolean language sql stable
return coalesce(expires_at between now() and now() + greatest(2 * lifetime, interval '2 minutes'), false);
