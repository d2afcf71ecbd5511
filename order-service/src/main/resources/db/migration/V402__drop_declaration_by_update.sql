-- Only the instructions of version 0.4.0 declared a restore of the shop's database by updating this table.
call lock_for_migration('row_comparison');

drop trigger declare_shop_restore on row_comparison;
drop function declare_shop_restore_by_update();
