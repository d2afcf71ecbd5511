insert into incident (alert, announced_at)
values (:alert, 'epoch')
on conflict (alert) do update set alert = excluded.alert -- locks and returns an existing row
returning open, differs_since, observed_at, message is not null as unposted, announced_at, now() as now
