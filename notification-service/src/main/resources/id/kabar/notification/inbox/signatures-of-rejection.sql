-- An attempt from before signature_since belongs to another reply. The attempt is stored just
-- after the suspension, so a private probe in between may end one pause early.
select signature
from (select * from failed_call order by at desc limit 100) f
where signature is not null
  and (select detail = :rejection and at >= f.signature_since
       from attempt
       where event_id = f.event_id
       order by number desc
       limit 1)
