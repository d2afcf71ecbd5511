insert into incident (alert)
values (:alert)
on conflict (alert) do update set alert = excluded.alert -- locks and returns an existing row
returning open, differs_since, observed_at, message is not null as unposted, now() as now
